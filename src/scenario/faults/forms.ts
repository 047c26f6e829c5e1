/** Brings faults of hosts, faults of links and compound ones into one form: the fields of an entry, and its acts. */
import { must } from '../../lib/assert.ts';
import { chooseHosts, createSelector } from '../expand/choose-hosts.ts';
import type { Expansion, UnnumberedAct } from '../expand/expansion.ts';
import { installFaults } from '../expand/expansion.ts';
import type { FieldKit, FieldValues } from '../file/field-kit.ts';
import type { FieldSchemas } from '../file/schema-builders.ts';
import { call } from './compound/call.ts';
import { change } from './compound/change.ts';
import type { CompoundFault, EntryTimes } from './compound/compound-fault.ts';
import { heal, remove } from './compound/heal-and-remove.ts';
import { hold } from './compound/hold.ts';
import { join } from './compound/join.ts';
import { massFailure } from './compound/mass-failure.ts';
import { oneWay } from './compound/one-way.ts';
import { operation } from './compound/operation.ts';
import { partition } from './compound/partition.ts';
import { rollingRestart } from './compound/rolling-restart.ts';
import { setLoss } from './compound/set-loss.ts';
import { swizzle } from './compound/swizzle.ts';
import type { HostAction } from './host-faults.ts';
import { HOST_FAULTS } from './host-faults.ts';
import type { HostFault } from './hosts/host-fault.ts';
import type { LinkFault } from './link-faults.ts';
import { LINK_FAULTS } from './link-faults.ts';
import type { LinkFields, SimpleLinkFault } from './links/link-fault.ts';
import type { LinkSet } from './links/link-rule.ts';

/** Faults that consist of others, and entries that cause no fault, by the name of their field. */
const COMPOUND_FAULTS = {
  partition,
  oneWay,
  hold,
  swizzle,
  'rolling-restart': rollingRestart,
  'mass-failure': massFailure,
  join,
  change,
  'set-loss': setLoss,
  remove,
  heal,
  operation,
  call,
};

type Faults = typeof HOST_FAULTS & typeof LINK_FAULTS & typeof COMPOUND_FAULTS;
type FieldsOf<F> = F extends { readonly fields: (kit: FieldKit) => infer Fields extends FieldSchemas }
  ? Fields
  : never;
/** One checked and complete entry of `faults` in a file; `what` is the name of the fault. */
export type Fault = {
  readonly [What in keyof Faults]: EntryTimes & FieldValues<FieldsOf<Faults[What]>> & { readonly what: What };
}[keyof Faults];

type Form = CompoundFault<FieldSchemas>;

/** All forms of an entry, by the name of the field that identifies it. */
export const FAULT_FORMS: Readonly<Record<string, Form>> = {
  ...mapForms(HOST_FAULTS, createHostForm),
  ...mapForms(LINK_FAULTS, createLinkForm),
  ...(COMPOUND_FAULTS as object),
};

/** The compiler cannot know that an entry has the fields of its form. */
function mapForms<F>(faults: object, createForm: (fault: F) => Form): Readonly<Record<string, Form>> {
  return Object.fromEntries(Object.entries(faults).map(([what, fault]) => [what, createForm(fault as F)]));
}

/** Creates an act, and at `until` the act that ends the fault for the same hosts. */
function createHostForm({
  hosts,
  action,
  endAction,
  ...rest
}: HostFault<FieldSchemas, HostAction, HostAction>): Form {
  return {
    ...rest,
    end: endAction === undefined ? 'once' : 'until',
    acts: (entry, firstNumber, expansion) => {
      const chosen = createSelector(hosts(entry), expansion, firstNumber);
      const begin = { ...action(entry), at: entry.at, hosts: chosen };
      if (endAction === undefined || entry.until === undefined) return [begin];
      const sameHosts =
        chosen.kind === 'numbers' ? chosen : ({ kind: 'chosen-by', act: firstNumber } as const);
      return [begin, { ...endAction(entry), at: entry.until, hosts: sameHosts }];
    },
  };
}

function createLinkForm({ createFault, ...rest }: SimpleLinkFault<FieldSchemas, LinkFault>): Form {
  return {
    ...rest,
    end: 'links',
    acts: (entry, firstNumber, expansion) =>
      installFaults(entry, firstNumber, [
        createFault(entry, (sides) => chooseLinks(sides, firstNumber, expansion)),
      ]),
  };
}

function chooseLinks({ from, to }: LinkFields, firstNumber: number, expansion: Expansion): LinkSet {
  return {
    ...(from === undefined ? {} : { from: chooseHosts(from, expansion, firstNumber, 'from') }),
    ...(to === undefined ? {} : { to: chooseHosts(to, expansion, firstNumber, 'to') }),
  };
}

/** The acts of one entry of a file. The n-th gets the number `firstNumber` + n. */
export function expandFault(
  fault: Fault,
  firstNumber: number,
  expansion: Expansion,
): readonly UnnumberedAct[] {
  return must(FAULT_FORMS[fault.what], 'fault', fault.what).acts(fault, firstNumber, expansion);
}
