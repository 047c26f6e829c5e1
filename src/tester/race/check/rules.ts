/** The rules that excuse a deviation. The first that applies counts, and a deviation without one fails the run. */
import { SOON_MS } from '../../services/traffic/stored-data.ts';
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
      'The outcome is the same as if both requests had run in a serial order, and their background jobs had run after both. The rule does not apply if every serial order refuses one of the requests.',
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
      'A log table has more or fewer rows after a request was refused or killed, or after two deliveries were swapped.',
    excuses: (one, { question }) =>
      one.kind === 'log-rows' && (one.hasRefusal || ['kill', 'job-kill', 'order'].includes(question.kind)),
  },
  {
    name: 'request-log',
    verdict: 'mild',
    reason:
      'A log table to which every writing operation appends has fewer rows, or has an extra row for a request that was sent again.',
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
      'A kill leaves a file that a complete request removes again, such as a lock file, and that file does not block the retry.',
    excuses: ({ kind }) => kind === 'temporary-file',
  },
  {
    name: 'short-lived-cache',
    verdict: 'mild',
    reason: 'A cached value is wrong, but expires in less than two minutes.',
    excuses: (one, { run }) =>
      one.kind === 'data'
        ? one.match === 'expires-soon'
        : one.kind === 'stale-response' && run.lengthMs < SOON_MS,
  },
  {
    name: 'session-file',
    verdict: 'mild',
    reason:
      'After a kill, only a session file differs. A session file is a file that is named after a cookie of the request.',
    excuses: (one, given) =>
      one.kind === 'data' &&
      given.question.kind === 'kill' &&
      hasHappened('either', given, [...one.setAside, ...listSessionFiles(given)]),
  },
  {
    name: 'unused-file',
    verdict: 'mild',
    reason:
      'After a kill, the only difference is a file that the request would have removed, or a new file that does not block the retry.',
    excuses: (one, given) =>
      one.kind === 'data' && given.question.kind === 'kill' && leavesUnusedFile(given, one.setAside),
  },
  {
    name: 'repaired-by-retry',
    verdict: 'mild',
    reason: 'A killed request is half done, but sending the request again completes it.',
    excuses: (one, given) => one.kind === 'data' && isRepairedByRetry(given, one.setAside),
  },
  {
    name: 'separated-call',
    verdict: 'mild',
    reason:
      'A kill comes between a write to the database and a call to another service, so only one of them happens. No transaction could cover both.',
    excuses: ({ kind }) => kind === 'stray-call',
  },
  {
    name: 'repeated-message',
    verdict: 'mild',
    reason:
      'A job that was killed repeats an outgoing call, or repeats a message in a queue that no request reads. If the consumer of the message then does its work twice, that still fails.',
    excuses: ({ kind }) => kind === 'repeated-message',
  },
  {
    name: 'timeout',
    verdict: 'mild',
    reason: 'A request times out because Orrery has paused it for longer than a real reply would take.',
    excuses: (one, given) =>
      one.kind === 'server-error' &&
      one.actors.every((actor) => hasTimedOut(given.run, actor, listSerial(given))),
  },
  {
    name: 'error-for-refusal',
    verdict: 'mild',
    reason: 'One request gets a 5xx response, and every serial order refuses one of the requests too.',
    excuses: (one, given) => one.kind === 'server-error' && one.hasWinner && admitsOnlyOne(given),
  },
  {
    name: 'logout',
    verdict: 'mild',
    reason: 'Two requests both succeed in revoking the credential in their headers, and gain nothing by it.',
    excuses: ({ kind }, given) => kind === 'double-success' && endsCredential(given),
  },
  {
    name: 'removed-twice',
    verdict: 'mild',
    reason:
      'Two DELETE requests both succeed in removing the same thing, or in marking it as removed, and gain nothing by it.',
    excuses: ({ kind }, given) => kind === 'double-success' && removesOnly(given),
  },
  {
    name: 'same-edit',
    verdict: 'mild',
    reason:
      'Two PUT or PATCH requests both succeed in making the same edit, and store only values that they have sent.',
    excuses: ({ kind }, given) => kind === 'double-success' && isSameEdit(given),
  },
  {
    name: 'renewed-value',
    verdict: 'mild',
    reason:
      'A response contains a generated value that is no longer stored, in a column where each new value replaces the last, such as a revision.',
    excuses: (one) => one.kind === 'lost-value' && one.isRenewed,
  },
  {
    name: 'signed-link',
    verdict: 'mild',
    reason:
      'A response contains a link that is not stored. The link carries its own expiry time, so it works without being stored.',
    excuses: (one) => one.kind === 'lost-value' && one.isSignedLink,
  },
  {
    name: 'conflict',
    verdict: 'mild',
    reason:
      'A request is refused and has no effect, for example because of a lock, a version check or a serialization failure. A refusal that is caused by a duplicate key still fails.',
    excuses: (one, given) => one.kind === 'refusal' && !isLostToDuplicateKey(given, one.actor),
  },
  {
    name: 'last-write-wins',
    verdict: 'mild',
    reason:
      'A client writes back data from an earlier GET, without a version or an ETag, and so undoes another edit.',
    excuses: (one) => one.kind === 'overwritten' && !one.isGuarded,
  },
  {
    name: 'overload',
    verdict: 'mild',
    reason:
      'Fewer requests succeed in a burst than when they are sent one after the other. The rule does not apply if no request ends for 4 s longer than all of them take in turn, as in a deadlock.',
    excuses: (one) => one.kind === 'successes' && one.count < one.rightCount && one.stallMs === undefined,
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
      'The statuses or bodies of the responses differ in a way that is not listed as a failure above. An example is a total that already includes the other request.',
    excuses: ({ kind }) => kind === 'status' || kind === 'body',
  },
]);

/** Keeps the names as a type. */
function defineRules<Name extends string>(rules: readonly Rule<Name>[]): readonly Rule<Name>[] {
  return rules;
}
