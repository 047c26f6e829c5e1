import { actsOn } from '../services/traffic/units.ts';
import type { Observation, Statement } from './check/observation.ts';
import { isPassedOn } from './strategies/hold-points.ts';

/** Prepares a run for its diagnosis: two actors from `first` on become A and B. Others, and proxies, go to the background. */
export function focusOnRequests(run: Observation, first: number): Observation {
  const relabel = (statement: Statement): Statement => {
    const { by } = statement;
    if (typeof by !== 'number') return statement;
    const isForwarded =
      actsOn('service', statement) &&
      run.calls.length === 0 &&
      isPassedOn(
        statement,
        run.statements.filter((other) => other.by === by),
      );
    return by < first || by > first + 1 || isForwarded
      ? { ...statement, isBackground: true }
      : { ...statement, by: by - first };
  };
  return { ...run, statements: run.statements.map(relabel) };
}
