import { formatCount } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import { formatLogLine } from '../../sim/trace/process-note.ts';
import type { TraceIndex } from '../trace/trace-index.ts';
import type { Judgement } from '../trace/witness.ts';
import { holds, undecided } from '../verdict.ts';
import { type Access, isRead, isWrite } from './accesses.ts';

type Hosts = readonly { readonly number: number; readonly process?: { readonly use?: string } }[];

/**
 * Undecided if no operation of the workload has succeeded, none of its writes, or none of its final reads: other
 * checkers then have too little to judge.
 */
export function checkWorkload(trace: TraceIndex, accesses: readonly Access[], hosts: Hosts): Judgement {
  const explain = (tried: readonly Access[]): string =>
    describeTimeouts(tried) + quoteLastError(trace, hosts);
  const loadEnd = trace.recoveryBegan?.position ?? Infinity;
  const load = accesses.filter(({ call }) => call.event.client !== undefined && call.position < loadEnd);
  const writes = load.filter(isWrite);
  const successCount = load.filter(hasSucceeded).length;
  const fail = (reason: string): Judgement => ({ verdict: undecided(reason), seen: reason });
  if (load.length === 0 && trace.calls.size === 0)
    return fail(
      'no operation was sent: no host of the target listened while the workload ran; with `timeFrom: ready`, the workload waits for the servers',
    );
  if (successCount === 0)
    return fail(
      `none of ${formatCount(trace.calls.size || load.length, 'operation')} succeeded${explain(load)}`,
    );
  if (writes.length > 0 && !writes.some(hasSucceeded))
    return fail(`none of ${formatCount(writes.length, 'write')} succeeded${explain(writes)}`);
  const afterLoad = accesses.filter(({ call }) => call.position > loadEnd);
  if (trace.recoveryEnded && !afterLoad.some(hasSucceeded))
    return fail(`no final read succeeded${explain(afterLoad)}`);
  if (areValuesUnreadable(accesses))
    return fail(`no read of a written key succeeded${explain(accesses.filter(isRead))}`);
  return { verdict: holds, seen: `${successCount} of ${formatCount(load.length, 'operation')} succeeded` };
}

/**
 * Says how many of these accesses timed out, as the end of a sentence. A timeout is not logged as an error, so the last
 * error may come from a follower while the real trouble is a slow leader.
 */
export function describeTimeouts(accesses: readonly Access[]): string {
  const waits = accesses.flatMap(({ call, end }) =>
    end?.event.kind === 'gave-up' ? [end.event.tick - call.event.tick] : [],
  );
  return waits.length === 0
    ? ''
    : `; ${formatCount(waits.length, 'request')} got no response within ${waits[0]} ms (raise workload.timeout if the store is that slow)`;
}

/** Returns the last line of the workload's host, which logs each error, as the end of a sentence. */
export function quoteLastError({ lastOutput }: TraceIndex, hosts: Hosts): string {
  const host = hosts.find(({ process }) => process?.use === 'workload');
  const lastLine = lastOutput
    .get(host?.number as NodeId)
    ?.findLast((event) => event.kind === 'noted' && event.note.kind !== 'process-waits');
  return lastLine?.kind === 'noted' ? `; last: ${formatLogLine(lastLine.note)}` : '';
}

/** With a client that cannot decode values, reads succeed only while their key has none. */
function areValuesUnreadable(accesses: readonly Access[]): boolean {
  const writtenAt = new Map<string, number>();
  for (const { kind, key, value, outcome, end } of accesses)
    if (kind === 'put' && value !== null && outcome === 'ok' && end && !writtenAt.has(key))
      writtenAt.set(key, end.position);
  const reads = accesses.filter(
    ({ kind, key, value, call }) =>
      kind === 'read' && (value !== null || call.position > (writtenAt.get(key) ?? Infinity)),
  );
  return reads.length > 0 && !reads.some(hasSucceeded);
}

function hasSucceeded({ outcome }: Access): boolean {
  return outcome === 'ok';
}
