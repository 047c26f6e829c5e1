/** Counts what the actions of a run have achieved. */

import type { TraceIndex } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { vacuous } from '../../check/verdict.ts';
import type { ActionCoverage } from '../../runner/run/recovery/coverage.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { findAction } from '../plan/actions.ts';
import type { RareWork } from '../plan/rounds/scripts.ts';
import { adviseOnShell } from '../plan/shell-syntax.ts';

/** A `stopped` command that seems to need a shell and has changed no file is no success, whatever its exit status. */
export function countAction({ actions }: TraceIndex, { hosts }: Scenario, name: string): ActionCoverage {
  const byPhase = Map.groupBy(
    actions.filter(({ note }) => note.name === name),
    ({ note }) => note.phase,
  );
  const successes = byPhase.get('succeeded') ?? [];
  const unchanged = successes.filter(({ note }) => note.reason !== undefined);
  const mistakes = unchanged.flatMap(({ event, note }) => {
    const { stopped } = findAction(hosts[hostNumber(event.node, hosts.length) - 1], name) ?? {};
    const advice = typeof stopped === 'string' && adviseOnShell(stopped);
    return advice ? [`${note.reason}; ${advice}`] : [];
  });
  return {
    begun: byPhase.get('began')?.length ?? 0,
    succeeded: successes.length - mistakes.length,
    ...(unchanged.length > 0 && { unchanged: unchanged.length }),
    reason: mistakes[0] ?? (byPhase.get('failed') ?? byPhase.get('skipped'))?.[0]?.note.reason,
  };
}

/** Returns the verdict of `exercised` if an action has only seemed to succeed. Another seed can make up for that. */
export function judgeFutileActions(trace: TraceIndex, scenario: Scenario): Judgement | undefined {
  const seen = [...new Set(trace.actions.map(({ note }) => note.name))]
    .flatMap((name) => {
      const { succeeded, unchanged, reason } = countAction(trace, scenario, name);
      return unchanged && succeeded === 0 ? [`the action ${name} was not tested: ${reason}`] : [];
    })
    .join('; ');
  return seen === '' ? undefined : { verdict: vacuous(seen), seen };
}

/** Returns the slowest action that has succeeded in a run. */
export function measureAction(
  { actions }: TraceIndex,
  { hosts }: Scenario,
): Omit<RareWork, 'kind'> | undefined {
  const ends = actions.filter(({ note }) => note.phase !== 'began' && note.phase !== 'skipped');
  const begins = actions.filter(({ note }) => note.phase === 'began');
  const timed = ends.flatMap(({ event: { node, tick }, note: { name, phase } }) => {
    const [begin] = begins.splice(
      begins.findIndex(({ event }) => event.node === node),
      1,
    );
    const action = { name, host: hostNumber(node, hosts.length) };
    return phase === 'succeeded' && begin ? { action, ticks: tick - begin.event.tick } : [];
  });
  return timed.sort((a, b) => b.ticks - a.ticks)[0];
}
