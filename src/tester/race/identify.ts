/** The keys and the rank of a finding. Users store keys, so these do not depend on how a finding is worded. */
import type { Statement } from './check/observation.ts';
import type { Diagnosed } from './describe.ts';
import type { FindingIdentity } from './finding.ts';

export function identifyFinding(diagnosed: Diagnosed): FindingIdentity {
  const { strategy, requests, outcomes, cause, job } = diagnosed;
  const [{ run }] = outcomes;
  const { kind } = strategy;
  const { table, namedTables } = cause;
  const { name, route } = requests[0] ?? {};
  // A transaction that is left open also makes the request race with itself, on whichever of its tables.
  const races = kind === 'leak' ? ['', ...run.statements.flatMap(({ tables }) => tables.writes)] : [];
  return {
    key: `${kind} ${job?.name ?? name} ${table}`.trim(),
    widerKeys: [
      // A job that is held beside a request once had the key of its own request.
      ...(job && requests.length < 2 ? [] : [table, ...namedTables]).map(
        (other) => `${kind} ${route} ${other}`,
      ),
      // The pages of a full-text index were once compared, and could name a finding.
      `${kind} ${job?.name ?? name} ${table.replace(/_(?:content|docsize)$/, '_data')}`,
      ...races.map((other) => `race ${route} ${other}`),
    ].map((key) => key.trim()),
    harm: rankHarm(diagnosed),
    signatures: listSignatures(diagnosed),
  };
}

/** Lower is worse. */
function rankHarm({ violations: [worst], cause, outcomes: [{ run }] }: Diagnosed): number {
  const hasWrongCall = cause.differences.some(({ table }) => run.calls.some(({ name }) => name === table));
  const isLasting =
    (worst?.kind === 'log-rows' ||
      (worst?.kind === 'data' && worst.match === 'different' && cause.differences.length > 0)) &&
    cause.ignorable.length === 0;
  return [
    worst?.kind === 'foreign-data' || (hasWrongCall && !run.killed),
    (isLasting && !run.killed) ||
      (worst?.kind === 'successes' && worst.stallMs === undefined) ||
      worst?.kind === 'lost-value' ||
      worst?.kind === 'overwritten',
    worst?.kind === 'damage' || worst?.kind === 'double-success' || worst?.kind === 'shared-value',
    isLasting,
    true,
  ].indexOf(true);
}

/** Two findings have one cause if the same code reads and writes, or if each holds the other half of one pair. */
function listSignatures({ cause: { chain }, strategy, requests: [a, b], job }: Diagnosed): readonly string[] {
  const { read, write, otherRead, otherWrite } = chain;
  if (strategy.kind !== 'race' || read === undefined || write === undefined) return [];
  const name = (actor: string | undefined, ...statements: readonly (Statement | undefined)[]): string =>
    JSON.stringify(statements.map((statement) => [statement?.shape, statement?.source ?? actor]));
  const own = name(job?.name ?? a?.name, read, write);
  return [own, `${[own, name(b?.name, otherRead, otherWrite)].sort()}`];
}
