import { formatCount } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import { formatLogLine } from '../../sim/trace/process-note.ts';
import { holds, undecided } from '../verdict.ts';
import { getReadValue, type RequestEvents, type TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

type Hosts = readonly { readonly number: number; readonly process?: { readonly use?: string } }[];

/**
 * Undecided if no operation of the workload has succeeded, or none of its writes: other checkers then have nothing
 * to judge but reads of keys without a value.
 */
export function checkWorkload({ requests, lastOutput }: TraceIndex, hosts: Hosts): Judgement {
  // A workload's host logs each error.
  const host = hosts.find(({ process }) => process?.use === 'workload');
  const lastLine = lastOutput.get(host?.number as NodeId)?.at(-1);
  const hint = lastLine?.kind === 'noted' ? `; last: ${formatLogLine(lastLine.note)}` : '';
  const all = [...requests.values()].filter(({ requested }) => requested[0]?.event.client !== undefined);
  const writes = all.filter((request) => !isRead(request));
  const successCount = all.filter(hasSucceeded).length;
  const fail = (reason: string): Judgement => ({ verdict: undecided(reason), seen: reason });
  if (all.length === 0)
    return fail('no operation was sent: no host of the target listened while the workload ran');
  if (successCount === 0) return fail(`none of ${formatCount(all.length, 'operation')} succeeded${hint}`);
  if (writes.length > 0 && !writes.some(hasSucceeded))
    return fail(`none of ${formatCount(writes.length, 'write')} succeeded${hint}`);
  return { verdict: holds, seen: `${successCount} of ${formatCount(all.length, 'operation')} succeeded` };
}

function isRead({ requested }: RequestEvents): boolean {
  return requested[0]?.event.operation.kind === 'read';
}

function hasSucceeded(request: RequestEvents): boolean {
  const outcome = request.replied[0]?.event.outcome;
  if (outcome === undefined || request.gaveUp.length > 0) return false;
  return isRead(request) ? getReadValue(outcome) !== undefined : outcome.kind === 'ok';
}
