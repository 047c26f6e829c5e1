/** The rules that excuse a deviation. The first that applies counts, and a deviation without one fails the run. */
import { SOON_MS } from '../../base/model/stored-data.ts';
import { matchData } from './compare.ts';
import { hasHappened, isRepairedByRetry, leavesUnusedFile } from './kills.ts';
import { listVolatileFiles } from './leftovers.ts';
import { getToleranceMs } from './observation.ts';
import { admitsOnlyOne } from './overlaps.ts';
import { type Deviation, listSerial, type RaceCase } from './question.ts';
import { hasTimedOut, isLogout } from './responses.ts';

interface Rule<Name> {
  readonly name: Name;
  /** What is `mild` gets a line in the report. */
  readonly verdict: 'right' | 'mild';
  /** The reference prints this text. */
  readonly reason: string;
  readonly excuses: (deviation: Deviation, given: RaceCase) => boolean;
}

export type RuleName = (typeof RULES)[number]['name'];

export const RULES = defineRules([
  {
    name: 'log',
    verdict: 'right',
    reason:
      'A request that is refused, killed or swapped with another may leave more or fewer rows in a log.',
    excuses: (one, { question }) =>
      one.kind === 'log-rows' &&
      (one.hasRefusal || ['kill', 'job-kill', 'order', 'job-hosts'].includes(question.kind)),
  },
  {
    name: 'temporary-file',
    verdict: 'right',
    reason:
      'A kill may leave a file that no complete run keeps, such as a lock. It must not block the retry.',
    excuses: ({ kind }) => kind === 'temporary-file',
  },
  {
    name: 'short-lived-cache',
    verdict: 'mild',
    reason: 'A cached value is wrong, but for less than two minutes.',
    excuses: (one, { run }) =>
      one.kind === 'data'
        ? one.match === 'expires-soon'
        : one.kind === 'stale-response' && run.lengthMs < SOON_MS,
  },
  {
    name: 'session-file',
    verdict: 'mild',
    reason: 'After a kill, only files differ that a restarted container would not have.',
    excuses: (one, given) =>
      one.kind === 'data' &&
      given.question.kind === 'kill' &&
      hasHappened('either', given, [
        ...one.setAside,
        ...listVolatileFiles([given.run, ...listSerial(given)]),
      ]),
  },
  {
    name: 'unused-file',
    verdict: 'mild',
    reason: 'A kill leaves only a file that was to be removed, or a new file that does not block the retry.',
    excuses: (one, given) =>
      one.kind === 'data' && given.question.kind === 'kill' && leavesUnusedFile(given, one.setAside),
  },
  {
    name: 'repaired-by-retry',
    verdict: 'mild',
    reason: 'A killed request has happened in part, and sending it again completes it.',
    excuses: (one, given) => one.kind === 'data' && isRepairedByRetry(given, one.setAside),
  },
  {
    name: 'separated-call',
    verdict: 'mild',
    reason:
      'A kill separates the data of a request from its call to another service. No transaction spans both.',
    excuses: ({ kind }) => kind === 'stray-call',
  },
  {
    name: 'repeated-message',
    verdict: 'mild',
    reason: 'A killed job repeats a call, since nothing can send it exactly once.',
    excuses: ({ kind }) => kind === 'repeated-message',
  },
  {
    name: 'timeout',
    verdict: 'mild',
    reason: 'A request gives up while a reply is held, which takes longer than a real reply.',
    excuses: (one, given) =>
      one.kind === 'server-error' &&
      one.actors.every((actor) => hasTimedOut(given.run, actor, listSerial(given))),
  },
  {
    name: 'error-for-refusal',
    verdict: 'mild',
    reason: 'One request gets a 5xx where every serial order refuses one too.',
    excuses: (one, given) => one.kind === 'server-error' && one.hasWinner && admitsOnlyOne(given),
  },
  {
    name: 'logout',
    verdict: 'mild',
    reason: 'Two requests end the same session.',
    excuses: ({ kind }, given) =>
      kind === 'double-success' && isLogout(given.run, listSerial(given), given.rules),
  },
  {
    name: 'removed-twice',
    verdict: 'mild',
    reason: 'Two requests delete the same thing.',
    excuses: ({ kind }, given) => kind === 'double-success' && hasMethods(given, 'DELETE'),
  },
  {
    name: 'same-edit',
    verdict: 'mild',
    reason: 'Two idempotent requests want the same data.',
    excuses: ({ kind }, given) =>
      kind === 'double-success' && hasMethods(given, 'DELETE', 'PUT', 'PATCH') && !losesEdit(given),
  },
  {
    name: 'renewed-value',
    verdict: 'mild',
    reason:
      'A response has a generated value that is not kept, in a column whose values replace each other, as revisions do.',
    excuses: (one, given) =>
      one.kind === 'lost-value' && (one.isRenewed || hasMethods(given, 'DELETE', 'PUT', 'PATCH')),
  },
  {
    name: 'conflict',
    verdict: 'mild',
    reason: 'A request is refused without effect, so its client can try again.',
    excuses: ({ kind }) => kind === 'refusal',
  },
  {
    name: 'overload',
    verdict: 'mild',
    reason: 'Fewer requests of a burst succeed than in turn.',
    excuses: (one) => one.kind === 'successes' && one.count < one.rightCount,
  },
  {
    name: 'other-response',
    verdict: 'mild',
    reason:
      'Statuses or bodies differ in another way, such as a total that already counts the other request.',
    excuses: ({ kind }) => kind === 'status' || kind === 'body',
  },
]);

/** Keeps the names as a type. */
function defineRules<Name extends string>(rules: readonly Rule<Name>[]): readonly Rule<Name>[] {
  return rules;
}

function hasMethods({ run }: RaceCase, ...methods: readonly string[]): boolean {
  return run.responses.every((response) => methods.includes(response?.method ?? ''));
}

/** Whether the requests want different data, so that one of two successes has left nothing. */
function losesEdit(given: RaceCase): boolean {
  const { run, rules } = given;
  return listSerial(given).some(
    (other) => matchData(run.changes, [other.changes], rules, getToleranceMs(run, other)) === 'different',
  );
}
