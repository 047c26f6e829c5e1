/** Decides whether a run has ended like one of its references. It knows nothing of how the run was made. */

import { SOON_MS, subtract, type TableChange } from '../../base/model/stored-data.ts';
import { type DataMatch, matchData } from './compare.ts';
import {
  listNewFiles,
  listTemporaryFiles,
  listVolatileFiles,
  mayBeLockedOut,
  mayBlockRetry,
  withRemovals,
} from './leftovers.ts';
import { listLogsInTurn, listLogsOfLoser } from './logs.ts';
import { findLostValue } from './lost-values.ts';
import { type DataRules, ignoring } from './normalize.ts';
import { type Damage, type Observation, reportsError } from './observation.ts';
import {
  findForeignWord,
  hasTimedOut,
  isLogout,
  isRefusedInTurn,
  isSameResponse,
  isServerError,
  mayBeRefused,
} from './responses.ts';

/** A run whose outcome is right. */
export interface Reference {
  /** The actors that it runs, in their order. */
  readonly order: readonly number[];
  /** It only counts if these actors were refused or killed. */
  readonly omits: readonly number[];
  /** Costs a run, so it is only called when needed. */
  readonly observe: () => Observation;
}

export interface Standard {
  /** Without any, only damage counts. */
  readonly references: readonly Reference[];
  readonly rules: DataRules;
  /** The tables that any request of the flow reads. */
  readonly readTables: readonly string[];
  /** How many transactions without locks may stay open. Some drivers begin one for each read, and reuse it. */
  readonly maxOpenTransactions?: number;
  /** By default the whole outcome counts. */
  readonly question?: Question;
}

type Question =
  /** Only the response of an actor that comes after all others, to see what they have left in memory. */
  | { readonly kind: 'witness'; readonly actor: number }
  /** No response. After the kill of a `job`, a call may also be repeated. */
  | { readonly kind: 'data' | 'job' }
  /** Only whether all requests end, and how many succeed. */
  | { readonly kind: 'burst'; readonly hasLimit: boolean };

export type Violation = {
  readonly isMild: boolean;
  /** The tables that this run has shown to be no effect. */
  readonly logs?: readonly string[];
} & (
  | { readonly kind: 'damage'; readonly damage: readonly Damage[] }
  | { readonly kind: 'data'; readonly match: DataMatch }
  /** After a crash the data is right, and a call is made or missing without it. */
  | { readonly kind: 'stray-call' }
  /** The same for a file that is new, or not meant to last. */
  | { readonly kind: 'stray-file' }
  | {
      readonly kind:
        | 'server-error'
        | 'stale-lock'
        | 'timeout'
        | 'double-success'
        | 'stale-response'
        | 'status'
        | 'body';
    }
  | { readonly kind: 'lost-value'; readonly column: string }
  | { readonly kind: 'successes'; readonly count: number; readonly rightCount: number }
  /** `isSilent` if its status is that of a success. */
  | { readonly kind: 'refusal'; readonly isSilent: boolean }
  | { readonly kind: 'foreign-data'; readonly actor: number; readonly word: string }
);

const IDEMPOTENT_METHODS = ['DELETE', 'PUT', 'PATCH'];

export function listEffects({ changes, calls }: Observation): readonly TableChange[] {
  return [...changes, ...calls];
}

export function getToleranceMs(...runs: readonly Observation[]): number {
  return Math.max(...runs.map(({ lengthMs }) => lengthMs));
}

/** Returns what is wrong with a run, the worst first. */
export function judge(run: Observation, given: Standard): readonly Violation[] {
  const { question, references, rules } = given;
  const temporary = run.killed
    ? listTemporaryFiles(
        run,
        references.map(({ observe }) => observe),
      )
    : [];
  const standard = { ...given, rules: ignoring(rules, ...temporary) };
  if (question?.kind === 'witness') return judgeWitness(run, question.actor, standard);
  if (question?.kind === 'burst') return judgeBurst(run, question.hasLimit, standard);
  if (question?.kind === 'job') return judgeKilledJob(run, standard);
  const judgeRequests = run.killed === undefined ? judgeOverlap : judgeKilled;
  const judgeOutcome = question === undefined ? judgeRequests : judgeData;
  const outcome = standard.references.length === 0 ? undefined : judgeOutcome(run, standard);
  const damage = listDamage(run, standard);
  return [
    ...(damage.length > 0 ? [{ kind: 'damage', damage, isMild: false } as const] : []),
    ...(outcome ? [outcome] : []),
  ];
}

function judgeWitness(
  run: Observation,
  witness: number,
  { references, rules }: Standard,
): readonly Violation[] {
  if (references.some(({ observe }) => isSameResponse(run, observe(), witness, rules))) return [];
  return [{ kind: 'stale-response', isMild: run.lengthMs < SOON_MS }];
}

export function countSuccesses({ responses }: Observation): number {
  return responses.filter((response) => !reportsError(response)).length;
}

function judgeBurst(
  run: Observation,
  hasLimit: boolean,
  { references: [inTurn] }: Standard,
): readonly Violation[] {
  const listFatal = ({ damage }: Observation): readonly Damage[] =>
    damage.filter(({ kind }) => kind !== 'open-transaction');
  const damage = listFatal(run);
  if (inTurn === undefined || (damage.length === 0 && !hasLimit && !run.responses.some(isServerError)))
    return [];
  // What goes wrong in turn too, such as a leak of connections, is no race.
  if (listFatal(inTurn.observe()).length > 0) return [];
  if (damage.length > 0) return [{ kind: 'damage', damage, isMild: false }];
  const [count, rightCount] = [countSuccesses(run), countSuccesses(inTurn.observe())];
  const isWrong = count < rightCount || (count > rightCount && hasLimit);
  return isWrong ? [{ kind: 'successes', count, rightCount, isMild: count < rightCount }] : [];
}

function judgeData(run: Observation, { references, rules }: Standard): Violation | undefined {
  const right = references.map(({ observe }) => observe());
  const { logs } = rules;
  const match = matchData(
    listEffects(run),
    right.map(listEffects),
    ignoring(rules, ...logs),
    getToleranceMs(run, ...right),
  );
  return match === 'equal' ? undefined : { kind: 'data', match, logs, isMild: match === 'expires-soon' };
}

/** Nothing can make a call exactly once, so one too many is mild. One too few is a lost job. */
function judgeKilledJob(run: Observation, { references, rules }: Standard): readonly Violation[] {
  const { logs } = rules;
  const listCalls = ({ calls }: Observation): readonly string[] =>
    calls.flatMap(({ name, added }) => (rules.ignored.includes(name) ? [] : added.map(() => name)));
  const hasMoreCalls = (a: Observation, b: Observation): boolean =>
    subtract(listCalls(a), listCalls(b)).length > 0;
  const right = references.find(
    ({ observe }) =>
      !hasMoreCalls(observe(), run) &&
      matchData(run.changes, [observe().changes], ignoring(rules, ...logs), run.startMs + run.lengthMs) !==
        'different',
  );
  if (right === undefined) return [{ kind: 'data', match: 'different', logs, isMild: false }];
  return hasMoreCalls(run, right.observe()) ? [{ kind: 'stray-call', isMild: true }] : [];
}

function listDamage(
  { damage, killed }: Observation,
  { references, maxOpenTransactions = Infinity }: Standard,
): readonly Damage[] {
  if (killed !== undefined) return [];
  const deaths = damage.filter(({ kind }) => kind === 'death');
  if (deaths.length > 0) return deaths;
  const isLeaking = damage.filter(({ kind }) => kind === 'open-transaction').length > maxOpenTransactions;
  const listed = damage.filter((one) => one.kind !== 'open-transaction' || one.hasLocks || isLeaking);
  // A request that leaves its locks behind all by itself has a finding of its own.
  const leaksAlone = ({ order, observe }: Reference): boolean =>
    order[0] === 0 &&
    order.length === 1 &&
    observe().damage.some((one) => one.kind === 'open-transaction' && one.hasLocks);
  return listed.length > 0 && references.some(leaksAlone) ? [] : listed;
}

/** A request that is cut off must have happened wholly or not at all. Keys that expire are meant to outlast that. */
function judgeKilled(run: Observation, { references, rules }: Standard): Violation | undefined {
  const isAmong = (
    changes: readonly TableChange[],
    right: readonly Reference[],
    list: typeof listEffects,
    ignored: readonly string[] = [],
  ): boolean => {
    const runs = right.map(({ observe }) => observe());
    return (
      matchData(
        changes,
        runs.map(list),
        ignoring(rules, ...rules.logs, ...ignored),
        run.startMs + getToleranceMs(run, ...runs),
      ) !== 'different'
    );
  };
  const listChanges = ({ changes }: Observation): readonly TableChange[] => changes;
  const whole = references.filter(({ omits }) => omits.length === 0);
  const untouched = references.filter(({ omits }) => omits.length > 0);
  const done = whole[0]?.observe() ?? run;
  const succeeds = ({ observe }: Reference): boolean => !reportsError(observe().responses[0]);
  if (mayBeLockedOut(run, done) && whole.every(succeeds) && isAmong(run.changes, untouched, listChanges))
    return { kind: 'stale-lock', isMild: false };
  if (isAmong(run.changes, references, listChanges))
    return isAmong(listEffects(run), references, listEffects)
      ? undefined
      : { kind: 'stray-call', isMild: true };
  const isRepaired = run.retry !== undefined && isAmong(run.retry.changes, whole, listChanges);
  const volatile = listVolatileFiles([run, ...references.map(({ observe }) => observe())]);
  // A new file does no harm if nothing else has happened, and it is not in the way of a retry.
  const orphans = mayBlockRetry(run.retry) ? [] : listNewFiles(run.changes);
  // Nor does one that was to be removed, once all else has happened.
  const hasBegun = run.changes.some(({ name }) => !rules.ignored.includes(name));
  if (
    (hasBegun && isAmong(withRemovals(run.changes, done.changes), whole, listChanges, volatile)) ||
    (volatile.length > 0 && isAmong(run.changes, references, listChanges, volatile)) ||
    (!isRepaired &&
      orphans.length > 0 &&
      isAmong(run.changes, untouched, listChanges, [...orphans, ...volatile]))
  )
    return { kind: 'stray-file', isMild: true };
  return { kind: 'data', match: 'different', logs: rules.logs, isMild: isRepaired };
}

function judgeOverlap(run: Observation, standard: Standard): Violation | undefined {
  const violation = judgeCompleted(run, standard);
  if (violation?.isMild === false) return violation;
  const serial = standard.references.flatMap(({ omits, observe }) => (omits.length === 0 ? [observe] : []));
  const lost = findLostValue(run, serial, standard.rules);
  if (lost === undefined) return violation;
  return {
    kind: 'lost-value',
    column: lost.column,
    isMild: lost.isRenewed || hasMethods(run, IDEMPOTENT_METHODS),
  };
}

function hasMethods({ responses }: Observation, methods: readonly string[]): boolean {
  return responses.every((response) => methods.includes(response?.method ?? ''));
}

function judgeCompleted(run: Observation, standard: Standard): Violation | undefined {
  const { references, rules } = standard;
  const actors = [...run.responses.keys()];
  const whole = references.filter(({ omits }) => omits.length === 0);
  const isAlike = (other: Observation): boolean =>
    actors.every((actor) => other.responses[actor] === null || isSameResponse(run, other, actor, rules)) &&
    matchData(listEffects(run), [listEffects(other)], rules, getToleranceMs(run, other)) === 'equal';
  if (whole.some(({ observe }) => isAlike(observe()))) return undefined;
  const serial = whole.map(({ observe }) => observe());
  const inTurn = matchData(listEffects(run), serial.map(listEffects), rules, getToleranceMs(run, ...serial));
  // An error that a request also gets as the first is its usual result, and may have an effect, as a failed login does.
  const isUsual = (actor: number): boolean =>
    whole.some(
      ({ order, observe }) =>
        order[0] === actor &&
        reportsError(observe().responses[actor]) &&
        observe().responses[actor]?.status === run.responses[actor]?.status,
    );
  const losers = actors.filter((actor) =>
    reportsError(run.responses[actor])
      ? !isUsual(actor)
      : inTurn !== 'equal' && mayBeRefused(run, actor, serial, rules, standard.readTables),
  );
  const { match, logs } =
    inTurn === 'equal' || losers.length === 0
      ? { match: inTurn, logs: [] }
      : matchWithout(losers, run, serial, standard);
  const data: Violation = { kind: 'data', match, logs, isMild: match === 'expires-soon' };
  if (match !== 'equal' && !data.isMild) return data;
  const response = whole.every(({ order }) => order.length === actors.length)
    ? judgeResponses(run, losers, standard)
    : undefined;
  return match === 'equal' || response?.isMild === false ? response && { ...response, logs } : data;
}

/** A request that is refused and leaves nothing is right too. */
function matchWithout(
  losers: readonly number[],
  run: Observation,
  serial: readonly Observation[],
  { references, rules, readTables }: Standard,
): { readonly match: DataMatch; readonly logs: readonly string[] } {
  const usable = references.filter(({ omits }) => omits.every((actor) => losers.includes(actor)));
  const logs = usable
    .flatMap(({ omits: [actor, ...others], observe }) =>
      actor === undefined || others.length > 0
        ? []
        : [
            ...listLogsOfLoser(run, actor, observe(), serial, rules),
            ...usable.flatMap((whole) =>
              whole.omits.length === 0 && whole.order.at(-1) === actor
                ? listLogsInTurn(whole.observe(), actor, observe())
                : [],
            ),
          ],
    )
    .filter((name) => !readTables.includes(name))
    .concat(rules.logs);
  const match = matchData(
    listEffects(run),
    usable.map(({ observe }) => listEffects(observe())),
    ignoring(rules, ...logs),
    // It may have renewed a time, or have been counted in a key that expires.
    run.startMs + getToleranceMs(run, ...serial),
    serial.map(({ changes }) => changes.filter(({ lifetime }) => lifetime !== 'maybe-cached')),
  );
  return { match, logs };
}

/** Judges the responses of a run whose data is right. */
function judgeResponses(run: Observation, losers: readonly number[], standard: Standard): Violation {
  const { references, rules } = standard;
  const { responses } = run;
  const actors = [...responses.keys()];
  const serial = references.flatMap(({ omits, observe }) => (omits.length === 0 ? [observe()] : []));
  const isNew = (actor: number, test: typeof reportsError): boolean =>
    test(responses[actor]) && !serial.some((other) => test(other.responses[actor]));
  const failed = actors.filter((actor) => isNew(actor, isServerError));
  if (failed.length > 0 && failed.every((actor) => hasTimedOut(run, actor, serial)))
    return { kind: 'timeout', isMild: true };
  if (failed.length > 0)
    return { kind: 'server-error', isMild: losers.length < actors.length && admitsOnlyOne(standard) };
  // In turn a request may also say that it had nothing to do, and then that is no success.
  const isAsIfFirst = (actor: number): boolean =>
    references.every(
      ({ omits, order, observe }) =>
        omits.length > 0 || order[0] === actor || !isSameResponse(run, observe(), actor, rules),
    );
  if (losers.length === 0 && actors.every(isAsIfFirst) && admitsOnlyOne(standard, run))
    return {
      kind: 'double-success',
      isMild:
        hasMethods(run, ['DELETE']) ||
        (hasMethods(run, IDEMPOTENT_METHODS) && !losesEdit(run, serial, rules)) ||
        isLogout(run, serial, rules),
    };
  for (const actor of actors) {
    const word = findForeignWord(run, actor, serial, rules);
    if (word !== undefined) return { kind: 'foreign-data', actor, word, isMild: false };
  }
  const isSilent = losers.some((actor) => !reportsError(responses[actor]));
  if (isSilent || losers.some((actor) => isNew(actor, reportsError)))
    return { kind: 'refusal', isSilent, isMild: true };
  const hasUsualStatuses = serial.some((other) =>
    actors.every((actor) => other.responses[actor]?.status === responses[actor]?.status),
  );
  return { kind: hasUsualStatuses ? 'body' : 'status', isMild: true };
}

/** Whether the requests want different data, so that one of two successes has left nothing. */
function losesEdit(run: Observation, serial: readonly Observation[], rules: DataRules): boolean {
  return serial.some(
    (other) => matchData(run.changes, [other.changes], rules, getToleranceMs(run, other)) === 'different',
  );
}

/**
 * Whether every serial order refuses its last request, which succeeds when it is the first.
 * @param run if given, no request of it may be refused in that way
 */
function admitsOnlyOne({ references, rules }: Standard, run?: Observation): boolean {
  const whole = references.filter(({ omits }) => omits.length === 0);
  return whole.every(({ order, observe }) => {
    const last = order.at(-1) ?? 0;
    const success = whole.find((other) => other.order[0] === last)?.observe();
    const without = references.find(({ omits }) => omits.length === 1 && omits[0] === last);
    if (success === undefined || without === undefined || reportsError(success.responses[last])) return false;
    const isRefusedIn = (other: Observation): boolean =>
      isRefusedInTurn(other, last, success, without.observe, rules);
    return isRefusedIn(observe()) && !(run !== undefined && isRefusedIn(run));
  });
}
