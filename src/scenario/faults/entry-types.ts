/**
 * All types of entries that a scenario file's `faults` list can have. Adapts host faults and link faults to
 * the interface of compound faults: an entry's fields, and how it expands into acts (single scheduled steps).
 */

import { must } from '../../base/lib/assert.ts';
import { mapValues } from '../../base/lib/json.ts';
import type { UnnumberedAct } from '../../sim/acts/act.ts';
import { END_ACTIONS, type HostAction } from '../../sim/acts/host-action.ts';
import type { LinkFault, LinkSet } from '../../sim/acts/link-fault.ts';
import type { FieldKit, FieldValues } from '../fields/field-kit.ts';
import type { FieldSchemas } from '../fields/schema-builders.ts';
import { aim } from './compound/aimed.ts';
import { burst } from './compound/burst.ts';
import { call } from './compound/call.ts';
import { ringChangeControl } from './compound/change.ts';
import type { CommonEntryFields, CompoundFault } from './compound/compound-fault.ts';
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
import { chooseHosts, createSelector } from './expansion/choose-hosts.ts';
import { createFaultActs, type ExpansionContext } from './expansion/expansion.ts';
import { HOST_FAULTS } from './host-faults.ts';
import { createCrashAt } from './hosts/crash-point.ts';
import type { HostFault } from './hosts/host-fault.ts';
import { LINK_FAULTS } from './link-faults.ts';
import type { LinkFields, SimpleLinkFault } from './links/link-fault.ts';

/** Faults composed of other faults, and entries that are not faults, keyed by their field name in a file. */
const OTHER_ENTRIES = {
  partition,
  oneWay,
  hold,
  swizzle,
  aim,
  'rolling-restart': rollingRestart,
  'mass-failure': massFailure,
  join,
  change: ringChangeControl,
  'set-loss': setLoss,
  remove,
  heal,
  operation,
  burst,
  call,
};

type Definitions = typeof HOST_FAULTS & typeof LINK_FAULTS & typeof OTHER_ENTRIES;
/** The field schemas that a fault definition builds. */
type FieldsOf<F> = F extends { readonly fields: (kit: FieldKit) => infer Fields extends FieldSchemas }
  ? Fields
  : never;
/** A validated entry of `faults`, with defaults filled in. `entryKind` is its key in `ENTRY_TYPES`. */
export type FaultEntry = {
  readonly [EntryKind in keyof Definitions]: CommonEntryFields &
    FieldValues<FieldsOf<Definitions[EntryKind]>> & { readonly entryKind: EntryKind };
}[keyof Definitions];

type EntryType = CompoundFault<FieldSchemas>;

/** All entry types, keyed by the field name that identifies them in an entry. */
export const ENTRY_TYPES: Readonly<Record<string, EntryType>> = {
  ...toEntryTypes(HOST_FAULTS, fromHostFault),
  ...toEntryTypes(LINK_FAULTS, fromLinkFault),
  // As in `toEntryTypes`, the cast erases each definition's specific field types.
  ...(OTHER_ENTRIES as object),
};

/** Converts each fault definition. The cast erases each definition's specific field types. */
function toEntryTypes<F>(
  faults: object,
  toEntryType: (fault: F) => EntryType,
): Readonly<Record<string, EntryType>> {
  return mapValues(faults as Record<string, F>, toEntryType);
}

/** A host fault expands into one act that starts it and, at `until`, one that ends it on the same hosts. */
function fromHostFault(fault: HostFault<FieldSchemas, HostAction['kind']>): EntryType {
  const { getHosts, createAction, createEndAction, ...sharedParts } = fault;
  const endAction = END_ACTIONS[fault.kind];
  return {
    ...sharedParts,
    ...(endAction && { endedBy: 'until' }),
    expand: (entry, firstActNumber, context) => {
      const selector = createSelector(getHosts(entry), context, firstActNumber);
      if ((fault.kind === 'kill' || fault.kind === 'crash') && 'point' in entry)
        return [createCrashAt(fault.kind, entry, selector)];
      const startAct = { ...createAction(entry), at: entry.at, hosts: selector };
      if (endAction === undefined || entry.until === undefined) return [startAct];
      // A selector such as "the primary of k0" may mean another host by the end, so refer to the start act.
      const sameHosts =
        selector.kind === 'numbers' ? selector : ({ kind: 'chosen-by', act: firstActNumber } as const);
      return [startAct, { ...(createEndAction?.(entry) ?? endAction), at: entry.until, hosts: sameHosts }];
    },
  };
}

/** A link fault expands into one act that installs it and, at `until`, one that removes it. */
function fromLinkFault({ createFault, ...sharedParts }: SimpleLinkFault<FieldSchemas, LinkFault>): EntryType {
  return {
    ...sharedParts,
    endedBy: 'until-or-remove',
    expand: (entry, firstActNumber, context) =>
      createFaultActs(entry, firstActNumber, [
        createFault(entry, (sides) => chooseLinks(sides, firstActNumber, context)),
      ]),
  };
}

function chooseLinks({ from, to }: LinkFields, firstActNumber: number, context: ExpansionContext): LinkSet {
  return {
    ...(from === undefined ? {} : { from: chooseHosts(from, context, firstActNumber, 'from') }),
    ...(to === undefined ? {} : { to: chooseHosts(to, context, firstActNumber, 'to') }),
  };
}

/**
 * Expands one entry of `faults`.
 * @param firstActNumber the ID that the caller will give the first act; it seeds the choice of random hosts
 */
export function expandEntry(
  entry: FaultEntry,
  firstActNumber: number,
  context: ExpansionContext,
): readonly UnnumberedAct[] {
  return must(ENTRY_TYPES[entry.entryKind], 'fault', entry.entryKind).expand(entry, firstActNumber, context);
}
