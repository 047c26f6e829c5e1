/** Measures what one request does alone. */

import { hasCredential } from '../../base/os/secrets.ts';
import { inTurn, type RaceCast } from '../plan/race-schedule.ts';
import { isSafeMethod } from '../services/explain/traffic/effects.ts';
import { isOnFile } from '../services/traffic/files.ts';
import { type Footprint, subtract } from '../services/traffic/stored-data.ts';
import { actsOn, getUnit } from '../services/traffic/units.ts';
import { listLogsInTurn } from './check/logs.ts';
import { mergeNoise, type Noise } from './check/noise.ts';
import { isIgnored } from './check/normalize.ts';
import { isRefused, listEffects, type Observation } from './check/observation.ts';
import { isAccepted, listJobs, MAX_PAUSE_MS, watchJobs } from './jobs.ts';
import { measureSchedule } from './measure.ts';
import { UntestableError } from './play/flow.ts';
import type { Player } from './play/player.ts';
import { requireNamed } from './play/steps.ts';
import type { SurveyedRequest } from './play/survey.ts';
import { listRowAccesses, type RowAccess } from './rows.ts';
import { isPolling } from './strategies/hold-points.ts';

/** A restarted container would not have such a file. Its name may begin with that of its host. */
const VOLATILE_FILE = /^(?:[\w-]+\.)?\/(?:tmp|run|dev\/shm)\//;

export interface ProfiledJob extends Pick<Profile, 'tables' | 'rows'> {
  readonly id: string;
  /** Set if it only comes once the flow has ended, within this time. */
  readonly idleMs?: number | undefined;
  /** Of its service. */
  readonly hostCount: number;
}

export interface Profile {
  /** Its writes are the tables that change, and those that its statements name. */
  readonly tables: Footprint;
  readonly rows: readonly RowAccess[];
  /** The tables that it reads, or may take items from, before it responds. */
  readonly queried: readonly string[];
  readonly isWriter: boolean;
  /** Whether all that it writes are files that do not last. */
  readonly isTemporary: boolean;
  /** Whether it may read tables that `tables` does not list. A script of Redis cannot. */
  readonly hasHiddenReads: boolean;
  /** Of its statements, each once, sorted. */
  readonly shapes: readonly string[];
  /** The parameters that reach no statement, and so are no data. */
  readonly switches: SurveyedRequest['parameters'];
  /** The later requests that need a secret which it creates. No client can send them before its response. */
  readonly dependents: readonly number[];
  readonly noise: Noise;
  /** The tables that it appends to although it is refused. */
  readonly logs: readonly string[];
  /** The tables in which it has committed rows that the readers do not see. */
  readonly unseen: readonly string[];
  readonly leavesTransaction: boolean;
  /** Whether it writes nothing, and yet reads less the second time. */
  readonly fillsMemory: boolean;
  readonly jobs: readonly ProfiledJob[];
}

/** @param idleMs how long to look for jobs after it */
export function profileRequest(player: Player, index: number, idleMs?: number): Profile {
  const { requests, restless, stores } = player.survey();
  const request = requireNamed(requests[index], 'request');
  const cast = {
    strategy: 'profile',
    from: { before: index },
    actors: [{ request: index }, { request: index }],
  };
  const once = player.play(inTurn(cast, 0));
  const status = once.responses[0]?.status ?? null;
  if (status === null) throw new UntestableError('it gets no response when it is sent again');
  if (isRefused(status) && !isRefused(request.status))
    throw new UntestableError(
      `it gets ${request.status} in the flow, but ${status} on a new connection a moment later`,
    );
  const statements = once.statements.filter((statement) => !isPolling(statement));
  const changed = listEffects(once).filter(({ name, added, removed, lifetime }) => {
    const listCells = (rows: typeof added): string =>
      `${rows.flat().filter(([column]) => !isIgnored(restless, name, column))}`;
    return (
      !isIgnored(restless, name) && listCells(added) !== listCells(removed) && (!lifetime || added.length > 0)
    );
  });
  // A write that changes nothing here may do so beside another request.
  const mayWrite =
    changed.length > 0 ||
    !isSafeMethod(request.route) ||
    statements.some(({ tables, result }) => tables.writes.length > 0 && result?.changedCount !== 0);
  const writes = mayWrite
    ? [...statements.flatMap(({ tables }) => tables.writes), ...changed.map(({ name }) => name)]
    : [];
  const isUnknown = statements.some(({ tables }) => tables.isUnknown);
  const isWriter = writes.length > 0 || (isUnknown && mayWrite);
  // A process that keeps SQLite locked shows no transactions.
  const usesFiles =
    isWriter &&
    stores.some(({ kind }) => getUnit(kind) === 'database') &&
    statements.every(({ protocol }) => getUnit(protocol) !== 'database');
  // The second time it is often refused, or answered from a cache, which takes another path.
  const repeated = isWriter || statements.length > 0 ? inTurn(cast, 0, 1) : inTurn(cast, 0);
  const twice = player.play(repeated);
  const start = player.readStart(cast);
  const words = new Set(start.words);
  const measure = (schedule: typeof repeated): Noise | undefined =>
    measureSchedule(player, schedule, 'all', (text) => words.has(text));
  const values = statements.flatMap(({ parameters, reads, writes }) => [
    ...parameters,
    ...[...reads, ...writes].flatMap(({ where }) => where.map(([, value]) => value)),
  ]);
  // These statements do not show their values.
  if (statements.some(isOnFile))
    for (const [, value] of changed.flatMap(({ added }) => added.flat())) values.push(value ?? '');
  return {
    tables: {
      reads: [...new Set(twice.statements.flatMap((one) => (isPolling(one) ? [] : one.tables.reads)))],
      writes: [...new Set(writes)],
      isUnknown: isUnknown || usesFiles,
    },
    rows: listRowAccesses(statements),
    queried: listQueried({ statements, changes: once.changes }),
    isWriter,
    isTemporary:
      changed.every(({ name, noun }) => noun === 'files' && VOLATILE_FILE.test(name)) &&
      statements.every(
        ({ protocol, tables }) =>
          getUnit(protocol) === 'file' || (tables.writes.length === 0 && !tables.isUnknown),
      ),
    hasHiddenReads:
      usesFiles || statements.some(({ tables, protocol }) => tables.isUnknown && getUnit(protocol) !== 'key'),
    shapes: [
      ...new Set(statements.flatMap(({ shape, isBackground }) => (isBackground ? [] : [shape]))),
    ].sort(),
    switches: request.parameters.filter(([, value]) => !values.includes(value) && !hasCredential(value)),
    dependents: requests.flatMap(({ needs }, later) =>
      needs.some(({ from, text, isRenewed }) => from === index && !isRenewed && !words.has(text))
        ? [later]
        : [],
    ),
    noise: measure(repeated) ?? measure(inTurn(cast, 0)) ?? mergeNoise([]),
    logs: [...listLogsInTurn(once, 0), ...(isWriter ? listLogsInTurn(twice, 1, once) : [])],
    unseen: listUnseen(once, start.filledTables),
    jobs: profileJobs(player, cast, idleMs ?? (isAccepted(once) ? MAX_PAUSE_MS : undefined)),
    fillsMemory: !isWriter && countReads(twice, 1) < countReads(twice, 0),
    leavesTransaction: twice.damage.some(({ kind }) => kind === 'open-transaction'),
  };
}

function profileJobs(player: Player, cast: RaceCast, idleMs: number | undefined): readonly ProfiledJob[] {
  const { restless, services } = player.survey();
  const all = [...new Set([undefined, idleMs])].flatMap((ms) =>
    listJobs(player.play(watchJobs(cast, ms)), restless).map(({ id, host, statements }) => ({
      id,
      idleMs: ms,
      hostCount: services.filter((service) => service === services[host]).length,
      rows: listRowAccesses(statements),
      tables: {
        reads: [...new Set(statements.flatMap(({ tables }) => tables.reads))],
        writes: [...new Set(statements.flatMap(({ tables }) => tables.writes))],
        isUnknown: statements.some(({ tables, protocol }) => tables.isUnknown && getUnit(protocol) !== 'key'),
      },
    })),
  );
  return all.filter((job) => job === all.find(({ id }) => id === job.id));
}

/** A pop or a script may hand out what it touches, unless that has only grown. */
export function listQueried({
  statements,
  changes,
}: Pick<Observation, 'statements' | 'changes'>): readonly string[] {
  const reduced = changes.flatMap(({ name, added, removed }) =>
    subtract(removed.flat(), added.flat()).length > 0 ? [name] : [],
  );
  const hasGrown = (table: string): boolean =>
    !reduced.includes(table) && changes.some(({ name }) => name === table);
  return statements.flatMap(({ isAwaited, isOfWorker, isBackground, expects, tables, result }) => {
    if (!isAwaited || isOfWorker) return [];
    const read = expects === 'reply' && tables.writes.length === 0 ? tables.reads : [];
    if (isBackground) return read;
    const taken = tables.writes.filter((table) => result?.changedCount === 0 || !hasGrown(table));
    return [...read, ...taken, ...(tables.isUnknown ? reduced : [])];
  });
}

function countReads({ statements }: Observation, actor: number): number {
  return statements.filter(
    ({ by, tables, isBackground }) =>
      by === actor && !isBackground && (tables.reads.length > 0 || tables.isUnknown),
  ).length;
}

/** The readers' self-check: a table cannot be empty both before and after the only statement that changes its rows. */
function listUnseen(
  { statements, changes }: Observation,
  filledTables: readonly string[],
): readonly string[] {
  return statements.flatMap((write) => {
    const [table, ...others] = write.tables.writes;
    const isPlain =
      write.isCommitted &&
      (write.result?.changedCount ?? 0) > 0 &&
      !actsOn('key', write) &&
      others.length === 0;
    if (
      table === undefined ||
      !isPlain ||
      filledTables.includes(table) ||
      changes.some(({ name }) => name === table)
    )
      return [];
    const mayBeUndone = statements.some(
      (other) =>
        other.tables.isUnknown ||
        other.verb === 'undo' ||
        (other !== write && other.tables.writes.includes(table)),
    );
    return mayBeUndone ? [] : [table];
  });
}
