import { maskVaryingWords } from '../../base/lib/varying-words.ts';
import type { Access } from './accesses.ts';
import type { RecoveredRun } from './checkers.ts';
import { describeTimeouts } from './workload.ts';

const MAX_OTHER_HOSTS = 2;

/**
 * Says how the last of these requests has failed, as the end of a sentence. Hosts that fail in another way are quoted
 * too, since a follower's refusal would hide what is wrong with the leader.
 */
export function quoteErrors(run: RecoveredRun, tried: readonly Access[]): string {
  const last = tried.at(-1);
  if (run.norm === undefined || last === undefined) return describeTimeouts(tried) + run.lastError;
  const lastError = findError(run, last);
  if (lastError === undefined) return run.lastError;
  const others = new Map<string, string>();
  for (const [host, access] of new Map(tried.map((one) => [one.call.event.node, one]))) {
    const error = findError(run, access);
    if (error !== undefined) others.set(maskVaryingWords(error), `; at ${run.wording.name(host)}: ${error}`);
  }
  others.delete(maskVaryingWords(lastError));
  return `${[...others.values()].slice(0, MAX_OTHER_HOSTS).join('')}; last: ${lastError}`;
}

function findError({ trace }: RecoveredRun, { call, end }: Access): string | undefined {
  // The baseline has shown that the store is not merely slow, so this gives no advice on the timeout.
  return end?.event.kind === 'gave-up'
    ? `a request got no response within ${end.event.tick - call.event.tick} ms`
    : trace.errorsByPosition.get((end?.position ?? 0) - 1);
}
