/** Writes acts back as the entries of `faults` in a scenario file. */
import type { Act } from '../act.ts';
import { NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import { formatCall } from '../faults/compound/call.ts';
import { formatRequest } from '../faults/compound/operation.ts';
import { isEndOf } from '../faults/end-acts.ts';
import { getHostFault } from '../faults/host-faults.ts';
import { formatDiskField } from '../faults/hosts/restart.ts';
import type { LinkFault } from '../faults/link-faults.ts';
import { getLinkFault } from '../faults/link-faults.ts';
import { formatRatio } from '../file/exact-ratio.ts';
import type { HostSelector } from '../host-selector.ts';

/** Names and values of a file, in order. */
export type Fields = Readonly<Record<string, unknown>>;

/**
 * The entries of a file that expand into these acts. `paired`: a fault and its end are one entry, and the
 * entries are in the order of their numbers, as in the original file; acts of one tick follow that order.
 */
export function formatActs(acts: readonly Act[], paired: boolean): readonly Fields[] {
  const entries: Fields[] = [];
  const written = new Set<Act>();
  const requests = acts.filter((act) => act.kind === 'request');
  const inOrder = paired ? [...acts].sort((a, b) => a.number - b.number) : acts;
  for (const act of inOrder) {
    if (written.has(act)) continue;
    const endAct = paired ? inOrder.find((other) => !written.has(other) && isUntilOf(other, act)) : undefined;
    if (endAct !== undefined) written.add(endAct);
    const numberField = act.number === (entries.length + 1) * NUMBERS_PER_ENTRY ? {} : { number: act.number };
    const entry =
      act.kind === 'request' ? withoutDefaultNumber(formatAct(act), requests.indexOf(act)) : formatAct(act);
    entries.push({ ...entry, ...(endAct === undefined ? {} : formatEnd(endAct)), ...numberField });
  }
  return entries;
}

/** Leaves out the number of a request if it would be the default. */
function withoutDefaultNumber(entry: Fields, count: number): Fields {
  const { request, ...others } = entry['operation'] as { readonly request: number };
  return request === count ? { ...entry, operation: others } : entry;
}

function formatEnd(end: Act): Fields {
  return { until: end.at, ...(end.kind === 'restart' ? formatDiskField(end.disk) : {}) };
}

/** Whether `end` is what an `until` of `begin` expands into. */
function isUntilOf(end: Act, begin: Act): boolean {
  const isNext = end.number === begin.number + 1 && end.at > begin.at;
  return isNext && begin.kind !== 'set-loss' && isEndOf(end, begin);
}

/** Formats an act as an entry of a file's faults, without its number. */
export function formatAct(act: Act): Fields {
  const { at } = act;
  switch (act.kind) {
    case 'set-loss':
      return { at, 'set-loss': formatRatio(act.loss) };
    case 'install-fault':
      return {
        at,
        ...formatLinkFault(act.linkFault),
        ...(act.fault === act.number ? {} : { fault: act.fault }),
      };
    case 'isolate':
      return {
        at,
        partition: { isolate: formatHosts(act.hosts) },
        ...(act.oneWay ? { oneWay: true } : {}),
        ...(act.fault === act.number ? {} : { fault: act.fault }),
      };
    case 'remove-fault':
      return { at, remove: act.fault };
    case 'steer':
      return { at, change: act.how };
    case 'heal':
      return { at, heal: true };
    case 'request':
      return { at, operation: formatRequest(act) };
    case 'call':
      return { at, ...formatCall(act) };
    default:
      return { at, ...getHostFault(act).formatEntry(act, formatHosts(act.hosts)) };
  }
}

function formatHosts(selector: HostSelector): unknown {
  switch (selector.kind) {
    case 'numbers':
      return formatNumbers(selector.numbers);
    case 'replicas':
      return { 'replicas-of': selector.key, ranks: [...selector.ranks] };
    case 'bystander':
      return { 'bystander-of': selector.key };
    case 'chosen-by':
      return { 'chosen-by': selector.act };
  }
}

function formatNumbers(numbers: readonly number[]): unknown {
  const hostNames = numbers.map((number) => `n${number}`);
  return hostNames.length === 1 ? hostNames[0] : hostNames;
}

function formatLinkFault(fault: LinkFault): Fields {
  const { from, to } = 'links' in fault ? fault.links : {};
  return getLinkFault(fault).formatEntry(fault, {
    ...(from === undefined ? {} : { from: formatNumbers(from) }),
    ...(to === undefined ? {} : { to: formatNumbers(to) }),
  });
}
