/** Compares a run in which a process was killed. Keys that expire are meant to outlast a kill, and do not count. */
import { subtract, type TableChange } from '../../services/traffic/stored-data.ts';
import { matchData } from './compare.ts';
import {
  listNewFiles,
  listSessionFiles,
  listTemporaryFiles,
  mayBeLockedOut,
  mayBlockRetry,
  withRemovals,
} from './leftovers.ts';
import { compareWithLogs } from './logs.ts';
import { ignoring, normalize } from './normalize.ts';
import { getToleranceMs, listEffects, type Observation, reportsError } from './observation.ts';
import { type Deviation, listSerial, type RaceCase } from './question.ts';

/** A request that is cut off must have happened wholly or not at all. */
export function* compareKilled(given: RaceCase): Iterable<Deviation> {
  const {
    run,
    rules: { logs },
  } = given;
  const whole = listSerial(given);
  const temporary = listTemporaryFiles(given);
  const setAside = [...logs, ...temporary];
  if (temporary.length > 0) yield { kind: 'temporary-file' };
  if (
    mayBeLockedOut(run, whole[0] ?? run) &&
    whole.every(({ responses }) => !reportsError(responses[0])) &&
    hasHappened('not-at-all', given, setAside)
  )
    yield { kind: 'stale-lock' };
  yield* compareWithLogs(
    { logs, hasRefusal: false },
    (tables) => (hasHappened('either', given, [...tables, ...temporary]) ? 'equal' : 'different'),
    setAside,
  );
  if (
    hasHappened('either', given, setAside) &&
    !hasHappened('either', given, setAside, listEffects(run), listEffects)
  )
    yield { kind: 'stray-call' };
}

/** Whether the changes are those of a request that has happened to this extent, apart from some tables. */
export function hasHappened(
  extent: 'wholly' | 'not-at-all' | 'either',
  { run, references, rules }: RaceCase,
  setAside: readonly string[],
  changes = run.changes,
  list = (other: Observation): readonly TableChange[] => other.changes,
): boolean {
  const right = references.flatMap(({ omits, observe }) =>
    extent === (omits.length === 0 ? 'not-at-all' : 'wholly') ? [] : [observe()],
  );
  const toleranceMs = run.startMs + getToleranceMs(run, ...right);
  return matchData(changes, right.map(list), ignoring(rules, ...setAside), toleranceMs) !== 'different';
}

export function isRepairedByRetry(given: RaceCase, setAside: readonly string[]): boolean {
  return given.run.retry !== undefined && hasHappened('wholly', given, setAside, given.run.retry.changes);
}

/** Whether all has happened but the removal of files, or nothing but the creation of files that let a retry pass. */
export function leavesUnusedFile(given: RaceCase, setAside: readonly string[]): boolean {
  const { run, rules } = given;
  const [done = run] = listSerial(given);
  const ignored = [...setAside, ...listSessionFiles(given)];
  const hasBegun = run.changes.some(({ name }) => ![...rules.ignored, ...setAside].includes(name));
  if (hasBegun && hasHappened('wholly', given, ignored, withRemovals(run.changes, done.changes))) return true;
  return (
    !mayBlockRetry(run.retry) &&
    !isRepairedByRetry(given, setAside) &&
    hasHappened('not-at-all', given, [...ignored, ...listNewFiles(run.changes)])
  );
}

/** A job must be done once. If one of its calls is missing, it is lost. */
export function* compareKilledJob(given: RaceCase): Iterable<Deviation> {
  const { run, references, rules } = given;
  const temporary = listTemporaryFiles(given);
  const setAside = [...rules.logs, ...temporary];
  const listCalls = ({ calls }: Observation): readonly string[] =>
    calls.flatMap(({ name, added }) => (rules.ignored.includes(name) ? [] : added.map(() => name)));
  const hasMoreCalls = (a: Observation, b: Observation): boolean =>
    subtract(listCalls(a), listCalls(b)).length > 0;
  const isLike = (other: Observation, ignored: readonly string[]): boolean =>
    !hasMoreCalls(other, run) &&
    matchData(
      run.changes,
      [other.changes],
      ignoring(rules, ...ignored, ...listRepeated(given, other)),
      run.startMs + run.lengthMs,
    ) !== 'different';
  const right = references.find(({ observe }) => isLike(observe(), setAside))?.observe();
  if (right === undefined) return yield { kind: 'data', match: 'different', setAside };
  if (temporary.length > 0) yield { kind: 'temporary-file' };
  if (!isLike(right, temporary)) yield { kind: 'log-rows', logs: rules.logs, hasRefusal: false };
  if (hasMoreCalls(run, right) || listRepeated(given, right).length > 0) yield { kind: 'repeated-message' };
}

/** Returns the queues that have all messages of the job done `once`, and copies of them. A list that a request reads is data. */
function listRepeated({ run, rules, queriedTables }: RaceCase, once: Observation): readonly string[] {
  const queues = once.changes.filter(
    ({ name, isQueue, added, removed }) =>
      isQueue && added.flat().length > removed.flat().length && !queriedTables.includes(name),
  );
  if (queues.length === 0) return [];
  const versions = normalize([run.changes, once.changes], rules, Infinity);
  // A copy may be stored under a key of its own, whose last part is its ID in the rest of the queue.
  const ids = (versions[0] ?? []).flatMap(({ schema: { isQueue, key }, cells }) =>
    cells.flatMap(([column, value]) =>
      isQueue && key?.includes(column) ? [value, value?.split(':').at(-1)] : [],
    ),
  );
  return queues.flatMap(({ name }) => {
    const [found = [], right = []] = versions.map((rows) =>
      rows.flatMap(({ schema, cells }) => (schema.name === name ? cells : [])),
    );
    const extra = subtract(found, right);
    const areCopies = extra.every((cell) => ids.includes(cell[1]) || subtract([cell], right).length === 0);
    return extra.length > 0 && areCopies && subtract(right, found).length === 0 ? [name] : [];
  });
}
