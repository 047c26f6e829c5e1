/**
 * Adapts host faults, link faults and compound faults to one interface, called a form. A form describes one
 * kind of entry in a scenario file's `faults` list: its fields, and how it expands into acts (single
 * scheduled steps).
 */
import { must } from '../../lib/assert.ts';
import { chooseHosts, createSelector } from '../expand/choose-hosts.ts';
import type { ExpansionContext, UnnumberedAct } from '../expand/expansion.ts';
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

/** Faults composed of other faults, and entries that are not faults, keyed by their field name in a file. */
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
/** The field schemas that a fault definition builds. */
type FieldsOf<F> = F extends { readonly fields: (kit: FieldKit) => infer Fields extends FieldSchemas }
  ? Fields
  : never;
/** A validated entry of `faults`, with defaults filled in. `entryKind` is the name of its form. */
export type Fault = {
  readonly [EntryKind in keyof Faults]: EntryTimes &
    FieldValues<FieldsOf<Faults[EntryKind]>> & { readonly entryKind: EntryKind };
}[keyof Faults];

type Form = CompoundFault<FieldSchemas>;

/** All forms, keyed by the field name that identifies them in an entry. */
export const FAULT_FORMS: Readonly<Record<string, Form>> = {
  ...mapForms(HOST_FAULTS, createHostForm),
  ...mapForms(LINK_FAULTS, createLinkForm),
  // As in `mapForms`, the cast erases each definition's specific field types.
  ...(COMPOUND_FAULTS as object),
};

/** Converts each fault definition to a form. The cast erases each definition's specific field types. */
function mapForms<F>(faults: object, createForm: (fault: F) => Form): Readonly<Record<string, Form>> {
  return Object.fromEntries(
    Object.entries(faults).map(([entryKind, fault]) => [entryKind, createForm(fault as F)]),
  );
}

/** A host fault expands into one act that starts it and, at `until`, one that ends it on the same hosts. */
function createHostForm({
  getHosts,
  createAction,
  endAction,
  ...sharedParts
}: HostFault<FieldSchemas, HostAction, HostAction>): Form {
  return {
    ...sharedParts,
    endedBy: endAction === undefined ? 'nothing' : 'until',
    expand: (entry, firstNumber, context) => {
      const selector = createSelector(getHosts(entry), context, firstNumber);
      const startAct = { ...createAction(entry), at: entry.at, hosts: selector };
      if (endAction === undefined || entry.until === undefined) return [startAct];
      // A selector such as "the primary of k0" may mean another host by the end, so refer to the start act.
      const sameHosts =
        selector.kind === 'numbers' ? selector : ({ kind: 'chosen-by', act: firstNumber } as const);
      return [startAct, { ...endAction(entry), at: entry.until, hosts: sameHosts }];
    },
  };
}

/** A link fault expands into one act that installs it and, at `until`, one that removes it. */
function createLinkForm({ createFault, ...sharedParts }: SimpleLinkFault<FieldSchemas, LinkFault>): Form {
  return {
    ...sharedParts,
    endedBy: 'until-or-remove',
    expand: (entry, firstNumber, context) =>
      installFaults(entry, firstNumber, [
        createFault(entry, (sides) => chooseLinks(sides, firstNumber, context)),
      ]),
  };
}

function chooseLinks({ from, to }: LinkFields, firstNumber: number, context: ExpansionContext): LinkSet {
  return {
    ...(from === undefined ? {} : { from: chooseHosts(from, context, firstNumber, 'from') }),
    ...(to === undefined ? {} : { to: chooseHosts(to, context, firstNumber, 'to') }),
  };
}

/** Expands one entry of `faults`. The caller numbers the acts consecutively from `firstNumber`. */
export function expandFault(
  fault: Fault,
  firstNumber: number,
  context: ExpansionContext,
): readonly UnnumberedAct[] {
  return must(FAULT_FORMS[fault.entryKind], 'fault', fault.entryKind).expand(fault, firstNumber, context);
}
