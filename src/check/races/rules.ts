/** The rules that excuse a deviation. The first that applies counts, and a deviation without one fails the run. */
import { SOON_MS } from '../../base/model/stored-data.ts';
import { matchRuns } from './compare.ts';
import { hasHappened, isRepairedByRetry, leavesUnusedFile } from './kills.ts';
import { listSessionFiles } from './leftovers.ts';
import { hasExtraRows } from './logs.ts';
import { admitsOnlyOne, endsLike } from './overlaps.ts';
import { type Deviation, listSerial, type RaceCase } from './question.ts';
import { isLostToDuplicateKey } from './refusals.ts';
import { hasTimedOut } from './responses.ts';
import { endsCredential, isSameEdit, removesOnly } from './successes.ts';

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
    name: 'job-runs-later',
    verdict: 'right',
    reason:
      'The outcome is that of both requests in turn, and their background work after both. This does not count if every serial order refuses one.',
    excuses: (one, given) =>
      given.question.kind === 'overlap' &&
      one.kind !== 'damage' &&
      one.kind !== 'lost-value' &&
      one.kind !== 'log-lines' &&
      given.question
        .listBatched()
        .some((other) =>
          one.kind === 'data'
            ? matchRuns(given.run, [other], given.rules) === 'equal'
            : endsLike(given, other),
        ) &&
      // If a request checks what only its job writes, the batched order has the bug too.
      !admitsOnlyOne(given),
  },
  {
    name: 'log',
    verdict: 'right',
    reason:
      'A log may have more or fewer rows if a request is refused or killed, or if two deliveries arrive in the opposite order.',
    excuses: (one, { question }) =>
      one.kind === 'log-rows' && (one.hasRefusal || ['kill', 'job-kill', 'order'].includes(question.kind)),
  },
  {
    name: 'request-log',
    verdict: 'mild',
    reason:
      'A log that every writing operation appends to has fewer rows, or an extra row for a request that is sent again.',
    excuses: (one, given) =>
      one.kind === 'log-rows' &&
      one.logs.every(
        (log) =>
          given.requestLogs.includes(log) && (given.question.kind === 'retry' || !hasExtraRows(given, log)),
      ),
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
    reason: 'After a kill, only a session differs: a file that is named after a cookie of the request.',
    excuses: (one, given) =>
      one.kind === 'data' &&
      given.question.kind === 'kill' &&
      hasHappened('either', given, [...one.setAside, ...listSessionFiles(given)]),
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
    reason:
      'A killed job repeats a call, or a message in a queue that no request reads. The effect of its consumer still counts.',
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
    reason: 'Both requests end the credential in their headers, and get nothing for it.',
    excuses: ({ kind }, given) => kind === 'double-success' && endsCredential(given),
  },
  {
    name: 'removed-twice',
    verdict: 'mild',
    reason:
      'Two DELETE requests remove the same thing or mark it as removed, and get nothing that they have not named.',
    excuses: ({ kind }, given) => kind === 'double-success' && removesOnly(given),
  },
  {
    name: 'same-edit',
    verdict: 'mild',
    reason: 'Both requests use PUT or PATCH, and only replace values by the same ones, which they have sent.',
    excuses: ({ kind }, given) => kind === 'double-success' && isSameEdit(given),
  },
  {
    name: 'renewed-value',
    verdict: 'mild',
    reason:
      'A response has a generated value that is not kept, in a column whose values replace each other, as revisions do.',
    excuses: (one) => one.kind === 'lost-value' && one.isRenewed,
  },
  {
    name: 'signed-link',
    verdict: 'mild',
    reason: 'A response has a link that is not kept, but carries its own time of expiry and so needs no row.',
    excuses: (one) => one.kind === 'lost-value' && one.isSignedLink,
  },
  {
    name: 'conflict',
    verdict: 'mild',
    reason:
      'A request is refused without effect, as for a lock, a version or serialization. A refusal that is caused by a duplicate key still fails.',
    excuses: (one, given) => one.kind === 'refusal' && !isLostToDuplicateKey(given, one.actor),
  },
  {
    name: 'last-write-wins',
    verdict: 'mild',
    reason: 'A write of what an earlier GET has returned undoes another edit, and sends no version or ETag.',
    excuses: (one) => one.kind === 'overwritten' && !one.isGuarded,
  },
  {
    name: 'overload',
    verdict: 'mild',
    reason: 'Fewer requests of a burst succeed than in turn.',
    excuses: (one) => one.kind === 'successes' && one.count < one.rightCount,
  },
  {
    name: 'log-file',
    verdict: 'mild',
    reason: 'A text file that is only appended to, and never read, has more lines than in any serial order.',
    excuses: ({ kind }) => kind === 'log-lines',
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
