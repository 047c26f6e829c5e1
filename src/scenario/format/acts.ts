/** Converts acts (a scenario's scheduled steps) back to the entries of `faults` in a scenario file. */

import type { Act } from '../../sim/acts/act.ts';
import { endsFaultOf } from '../../sim/acts/end-acts.ts';
import type { HostSelector } from '../../sim/acts/host-selector.ts';
import type { LinkFault } from '../../sim/acts/link-fault.ts';
import { toAimFields } from '../faults/compound/aimed.ts';
import { toCallFields } from '../faults/compound/call.ts';
import { toOperationFields } from '../faults/compound/operation.ts';
import { NUMBERS_PER_ENTRY } from '../faults/expansion/expansion.ts';
import { getHostFault } from '../faults/host-faults.ts';
import { toCrashPointFields } from '../faults/hosts/crash-point.ts';
import { toDiskField } from '../faults/hosts/restart.ts';
import { getLinkFault } from '../faults/link-faults.ts';
import { formatRatio } from '../fields/exact-ratio.ts';

/** A map in a scenario file. Keys are written in insertion order. */
export type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns entries that expand to exactly these acts.
 * @param mergeEnds whether to merge each fault and its end into one entry with `until`, and to sort the
 * entries by act number (ID) as in the original file. This is more readable, but can reorder acts that share
 * a tick.
 */
export function toEntries(acts: readonly Act[], mergeEnds: boolean): readonly Fields[] {
  const entries: Fields[] = [];
  const mergedEndActs = new Set<Act>();
  const requests = acts.filter((act) => act.kind === 'request');
  const orderedActs = mergeEnds ? [...acts].sort((a, b) => a.number - b.number) : acts;
  for (const act of orderedActs) {
    if (mergedEndActs.has(act)) continue;
    const endAct = mergeEnds
      ? orderedActs.find((candidate) => !mergedEndActs.has(candidate) && canMergeAsUntil(candidate, act))
      : undefined;
    if (endAct !== undefined) mergedEndActs.add(endAct);
    // By default, entries number their acts from 1000, 2000 and so on, so only other numbers are written.
    const numberField = act.number === (entries.length + 1) * NUMBERS_PER_ENTRY ? {} : { number: act.number };
    const entry =
      act.kind === 'request' ? withoutDefaultRequestId(toEntry(act), requests.indexOf(act)) : toEntry(act);
    entries.push({ ...entry, ...(endAct === undefined ? {} : toEndFields(endAct)), ...numberField });
  }
  return entries;
}

/** Omits a request's ID if it equals the default, which is its index among all requests. */
function withoutDefaultRequestId(entry: Fields, requestIndex: number): Fields {
  const { request, ...otherFields } = entry['operation'] as { readonly request: number };
  return request === requestIndex ? { ...entry, operation: otherFields } : entry;
}

/** Returns the fields that an end act adds to the entry of its fault. */
function toEndFields(endAct: Act): Fields {
  return { until: endAct.at, ...(endAct.kind === 'restart' ? toDiskField(endAct.disk) : {}) };
}

/** Returns whether `endAct` is the act that an `until` field on `startAct` would expand to. */
function canMergeAsUntil(endAct: Act, startAct: Act): boolean {
  const isNextAct = endAct.number === startAct.number + 1 && endAct.at > startAct.at;
  // A `set-loss` entry takes no `until`.
  return isNextAct && startAct.kind !== 'set-loss' && endsFaultOf(endAct, startAct);
}

/** Converts one act to an entry of `faults`, without its `number` field. */
export function toEntry(act: Act): Fields {
  const { at } = act;
  // A network fault's ID defaults to the number of the act that installs it.
  const faultId = 'fault' in act && act.fault !== act.number ? { fault: act.fault } : {};
  switch (act.kind) {
    case 'set-loss':
      return { at, 'set-loss': formatRatio(act.loss) };
    case 'install-fault':
      return { at, ...toLinkFaultFields(act.linkFault), ...faultId };
    case 'isolate':
      return {
        at,
        partition: { isolate: toHostsField(act.hosts), ...(act.peersOnly && { peersOnly: true }) },
        ...(act.oneWay && { oneWay: true }),
        ...faultId,
      };
    case 'remove-fault':
      return { at, remove: act.fault };
    case 'aim':
      return { ...(at > 0 && { at }), ...toAimFields(act.aimed) };
    case 'crash-at':
      return { at, ...toCrashPointFields(act, toHostsField(act.hosts)) };
    case 'steer':
      return { at, change: act.command };
    case 'heal':
      return { at, heal: true };
    case 'request':
      return { at, operation: toOperationFields(act) };
    case 'burst':
      return {
        at,
        burst: act.operations,
        ...(act.reads && { reads: formatRatio(act.reads) }),
        ...(act.waves && { waves: act.waves }),
      };
    case 'call':
      return { at, ...toCallFields(act) };
    default:
      return { at, ...getHostFault(act).formatEntry(act, toHostsField(act.hosts)) };
  }
}

function toHostsField(selector: HostSelector): unknown {
  switch (selector.kind) {
    case 'numbers':
      return toHostNames(selector.numbers);
    case 'replicas':
      return { 'replicas-of': selector.key, ranks: [...selector.ranks] };
    case 'bystander':
      return { 'bystander-of': selector.key };
    case 'leader':
      return 'leader';
    case 'chosen-by':
      return { 'chosen-by': selector.act };
  }
}

function toHostNames(numbers: readonly number[]): unknown {
  const hostNames = numbers.map((number) => `n${number}`);
  return hostNames.length === 1 ? hostNames[0] : hostNames;
}

function toLinkFaultFields(fault: LinkFault): Fields {
  const { from, to } = 'links' in fault ? fault.links : {};
  return getLinkFault(fault).formatEntry(fault, {
    ...(from === undefined ? {} : { from: toHostNames(from) }),
    ...(to === undefined ? {} : { to: toHostNames(to) }),
  });
}
