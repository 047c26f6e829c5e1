import { formatCount } from '../../base/lib/words.ts';
import { type CallRecord, createCallWitness, toOperations } from '../../check/calls/call-history.ts';
import { judgeModel } from '../../check/judge-model.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, mergeVerdicts, vacuous } from '../../check/verdict.ts';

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
  if (verdict.kind !== 'broken') {
    if (count('transfer') === 0) return { verdict: vacuous('no transfer succeeded'), seen };
    const backups = calls.filter(({ request }) => request['type'] === 'backup');
    const isUntested = backups.length > 0 && !backups.some(holdsTransfer);
    return { verdict: isUntested ? vacuous('no backup held a transfer') : verdict, seen };
  }
  // `toOperations` sets `line` to the call's 1-based index.
  const witnessCalls = verdict.operations.map(({ line }) => calls[line - 1]);
  return { verdict: broken(createCallWitness(verdict.anomaly, verdict.why, witnessCalls)), seen };
}

/** An account without a key has the initial balance, so a backup that lacks all keys has the right total too. */
function holdsTransfer({ reply }: CallRecord): boolean {
  return new Set(Object.values(reply?.['value'] ?? {})).size > 1;
}

/** Adds the final reads to the verdict on a bank. Each of them has all accounts among which some money moves. */
export function checkFinalBalances(
  judgement: Judgement,
  calls: readonly CallRecord[],
  initial: number,
): Judgement {
  const verdicts = calls.flatMap((call) => {
    const balances = call.reply?.['balances'];
    if (!Array.isArray(balances)) return [];
    const operations = toOperations([call], () => ({ f: 'read', output: balances }));
    const verdict = judgeModel('bank', operations, { initial: initial * balances.length });
    return verdict.kind === 'broken' ? [broken(createCallWitness(verdict.anomaly, verdict.why, [call]))] : [];
  });
  return { ...judgement, verdict: mergeVerdicts([judgement.verdict, ...verdicts]) };
}
