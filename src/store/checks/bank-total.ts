import { formatCount } from '../../base/lib/words.ts';
import { type CallRecord, createCallWitness, toOperations } from '../../check/calls/call-history.ts';
import { judgeModel } from '../../check/judge-model.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, vacuous } from '../../check/verdict.ts';

/** Checks the calls of the workload `bank`: every read and every backup has `total`, and no negative balance. */
export function checkBankTotal(calls: readonly CallRecord[], total: number): Judgement {
  const count = (type: string) =>
    calls.filter(({ request, reply }) => request['type'] === type && reply).length;
  const seen = ['transfer', 'read', 'backup'].map((type) => formatCount(count(type), type)).join(', ');
  const reads = toOperations(calls, ({ reply }) => {
    const output = reply?.['value'];
    return output === undefined ? undefined : { f: 'read', output };
  });
  if (reads.length === 0) return { verdict: vacuous('the accounts were never read'), seen };
  const verdict = judgeModel('bank', reads, { initial: total });
  if (verdict.kind !== 'broken')
    return { verdict: count('transfer') === 0 ? vacuous('no transfer succeeded') : verdict, seen };
  // `toOperations` sets `line` to the call's 1-based index.
  const witnessCalls = verdict.operations.map(({ line }) => calls[line - 1]);
  return { verdict: broken(createCallWitness(verdict.anomaly, verdict.why, witnessCalls)), seen };
}
