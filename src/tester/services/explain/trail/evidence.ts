/** What `explain` and `grade` show beside the steps of a cluster's failure. */

import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import type { StoryLine } from '../../../../runner/explain/steps/line.ts';
import { formatCopies } from './copies.ts';
import { findDisagreement } from './disagreement.ts';
import { NEAR_MS, quoteExchange, quoteOutput } from './quote-hosts.ts';
import { followFailure } from './tell-cluster.ts';

/** Lines whose columns are aligned. */
export type Evidence = Readonly<Record<'copies' | 'output' | 'exchange', readonly string[]>>;

/** @param room how many lines of output the host gets to which the evidence leads */
export function collectEvidence(
  run: WatchedRun,
  checker: string,
  witness: TraceWitness,
  steps: readonly StoryLine[],
  room: number,
): Evidence {
  if (witness.isOfBaseline) return { copies: [], output: [], exchange: [] };
  const isOutage = checker === 'recovery' || checker === 'no-panic';
  const { trail, copies = [], lead } = isOutage ? {} : followFailure(run, checker, witness);
  const strong = steps.filter(({ weight }) => weight === 'strong');
  const last = steps.flatMap(({ stops = [] }) => stops.find(({ role }) => role) ?? []).at(-1);
  // A host that refuses to serve began to do so at its first error, and one that lacks a write missed it at once.
  const ownTick = (isOutage ? (last?.role === 'exit' ? last : strong.at(-2)) : trail?.write.reply)?.tick;
  const leadTick = lead?.loss?.tick ?? lead?.stop?.from.tick;
  const tick = leadTick ?? ownTick ?? strong[0]?.tick ?? 0;
  const toTick =
    leadTick === undefined || checker === 'convergence' ? (steps.at(-1)?.tick ?? 0) : tick + NEAR_MS;
  const host = lead?.host ?? last?.host;
  const odd = checker === 'convergence' ? findDisagreement(run, witness) : undefined;
  const isStuck = last?.role === 'refusal' || last?.role === 'hang';
  const isBehind = isStuck || (odd && odd.rest !== 'later-writes');
  return {
    copies: trail && checker !== 'register' ? formatCopies(run, trail, copies) : [],
    output: quoteOutput(
      run,
      { fromTick: tick - NEAR_MS, tick, toTick, host, isStuck, told: witness.events },
      room,
    ),
    exchange: isBehind && host !== undefined ? quoteExchange(run, odd?.host ?? host).slice(0, room) : [],
  };
}
