/** Puts what a baseline has learned into a few lines. */

import { formatCount, joinWithAnd, joinWithOr } from '../../../base/lib/words.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { isAtomicKind, suggestSample, type WorkloadPlan } from '../../../sim/workloads/workload-plan.ts';
import type { Baseline, LearnedResponses, Norm } from '../../plan/baseline.ts';
import { MIN_FAILOVER_TICKS } from '../../plan/rounds/failover.ts';
import type { StoreApi } from '../../plan/store-api.ts';
import { getLineTone, listLines, saysMissing } from '../responses/response-kind.ts';
import type { Spread } from './cluster-watch.ts';

const MAX_KINDS = 2;
const MAX_KIND_LENGTH = 60;

export function describeHosts(
  { answering, reading, writing, denying }: Norm,
  targetCount: number,
  ownerCount: number,
): string {
  if (answering === 0) return 'no host responds any more';
  if (targetCount === 1) return 'the host serves reads and writes';
  const facts = [
    `${answering} of ${targetCount} hosts ${answering === 1 ? 'responds' : 'respond'}`,
    `each key can be read at ${Math.max(1, reading - denying)} and written at ${writing}`,
    ...(ownerCount === 1 ? [] : [`${ownerCount} hosts each accept only some of the writes`]),
    ...(denying === 0 ? [] : [`every stored key is missing at ${denying}`]),
  ];
  return facts.join('; ');
}

/** Leaves out what the scenario states. */
export function describeResponses(learned: LearnedResponses, api: StoreApi | undefined): readonly string[] {
  const list = (label: string, kinds: readonly string[], stated?: unknown): readonly string[] =>
    kinds.length === 0 || stated !== undefined
      ? []
      : [`${label} ${joinWithOr([...new Set(kinds)].slice(0, MAX_KINDS).map((kind) => formatKind(kind)))}`];
  const { acknowledgements, values, missing, readErrors, writeErrors } = learned;
  const facts = [
    ...list('an acknowledgement is', acknowledgements, api?.put.ok),
    ...list('the value is at', values),
    ...list('a missing key is', missing, api?.read.missing),
    ...(missing.length === 0 && api?.read.missing === undefined
      ? ['a missing key looks like an error, so state it as `missing` in the read']
      : []),
    ...list('a refusal is', [...writeErrors, ...readErrors], api?.put.ok),
  ];
  return facts.length === 0 ? [] : [facts.join('; ')];
}

function formatKind(kind: string): string {
  const lines = listLines(kind);
  const telling =
    lines.length > 2 ? lines.filter((body) => getLineTone(body) !== 'neutral' || saysMissing({ body })) : [];
  const text = (telling.length > 0 ? telling : lines).slice(-2).join(' | ').replace(/\s+/g, ' ');
  return text === '' ? 'empty' : `\`${shorten(text, MAX_KIND_LENGTH)}\``;
}

export function describeStorage(spread: Spread | undefined, writesFiles: boolean): string {
  const hosts = spread?.hosts ? `a value was seen on ${formatCount(spread.hosts, 'host')}` : undefined;
  if (spread?.files)
    return `${hosts}; ${spread.files} wrote it to a file, and ${spread.syncs || 'none'} synced it`;
  const files = writesFiles
    ? `the store writes files${hosts ? ', but the value was not seen in them' : ''}`
    : 'the store writes no file';
  return hosts === undefined ? files : `${hosts}; ${files}`;
}

export function describeTimes({ operationTicks, startTicks = 0 }: Baseline, timeoutTicks: number): string {
  const start = startTicks > MIN_FAILOVER_TICKS ? `; the first write succeeds after ${startTicks} ms` : '';
  return `a slow operation takes ${operationTicks} ms, and the timeout is ${timeoutTicks} ms${start}`;
}

export function describeSharedHost(ports: readonly number[]): string {
  return `equal servers share the only host, on the ports ${joinWithAnd(ports.map(String))}, so no fault can come between them; give each its own service, or use hosts and \${index}`;
}

export function describeSample({ sample, kind }: WorkloadPlan, hostCount: number): readonly string[] {
  if (sample !== undefined)
    return sample < hostCount ? [`the final reads fetch most keys at a sample of ${sample} hosts`] : [];
  const size = isAtomicKind(kind) ? undefined : suggestSample(hostCount);
  return size
    ? [`each key is read at all ${hostCount} hosts; for faster runs, add sample: ${size} to workload`]
    : [];
}
