/** Interprets the status and error fields of third-party histories: success, failure or unknown outcome. */
import type { Json } from '../../base/lib/json.ts';
import type { EventType } from '../history/event.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';

/** How an operation ended: `ok`, `fail` (no effect), `info` (unknown outcome), or `not-found`. */
export type Status = Exclude<EventType, 'invoke'> | 'not-found';

/** The recognized spellings of each status, in lowercase and without punctuation. */
const statusWords: Readonly<Record<Status, readonly string[]>> = {
  ok: [
    'ok',
    'okay',
    'success',
    'successful',
    'succeeded',
    'true',
    'yes',
    'y',
    '1',
    'pass',
    'passed',
    'done',
    'complete',
    'completed',
    'finished',
    'fulfilled',
    'commit',
    'committed',
    'applied',
    'ack',
    'acked',
    'acknowledged',
    'stored',
    'created',
    'updated',
    'deleted',
    'found',
    'none',
    'noerror',
  ],
  fail: ['fail', 'failed'],
  'not-found': ['notfound', 'nosuchkey', 'keynotfound'],
  // `false` and `no` say that the operation did not succeed, but not that it had no effect.
  info: ['info', 'unknown', 'false', 'no', 'n', 'maybe', 'indeterminate', 'pending', 'open'],
};

const outcomesByWord = new Map(
  (['ok', 'fail', 'not-found', 'info'] as const).flatMap((outcome) =>
    statusWords[outcome].map((word) => [word, outcome] as const),
  ),
);

/** Matches a status that describes an error. The operation may still have taken effect, so it is `info`. */
const ERROR_WORDS =
  /err|fail|time|deadline|exce|reset|refus|clos|lost|unavail|cancel|abort|reject|crash|connect|interrupt|killed|conflict/;

/** Matches an HTTP status code with an optional reason phrase. */
const HTTP_STATUS = /^([1-5]\d\d)(\s.*)?$/;
/** Codes that leave the outcome unknown: Accepted, Request Timeout, Too Early, and Client Closed Request. */
const INDETERMINATE_HTTP_CODES = [202, 408, 425, 499];
/** Not Found and Gone. */
const HTTP_MISSING_CODES = [404, 410];

/**
 * Parses a status field, ignoring case and punctuation. A missing status means `ok`.
 * @throws HistoryError if the status is not recognized, since treating it as `info` could hide a violation
 */
export function parseStatus(status: Json | undefined, line: number): Status {
  if (status === undefined || status === null) return 'ok';
  const text = typeof status === 'object' ? '' : String(status).trim().toLowerCase();
  const code = HTTP_STATUS.exec(text)?.[1];
  if (code !== undefined) return parseHttpStatus(Number(code));
  const word = text.replace(/[^\p{L}\p{N}]/gu, '');
  const outcome = outcomesByWord.get(word) ?? (ERROR_WORDS.test(word) ? 'info' : undefined);
  if (outcome !== undefined) return outcome;
  throw new HistoryError(
    line,
    `unknown status ${formatShortValue(status)}; expected ok, fail, info or a status code of HTTP`,
  );
}

function parseHttpStatus(code: number): Status {
  if (INDETERMINATE_HTTP_CODES.includes(code)) return 'info';
  if (HTTP_MISSING_CODES.includes(code)) return 'not-found';
  if (code >= 200 && code < 300) return 'ok';
  // A client error (4xx) means that the request was rejected. Any other code leaves the outcome unknown.
  return code >= 400 && code < 500 ? 'fail' : 'info';
}

/** Values of an error field that mean "no error". */
const NO_ERROR: readonly (Json | undefined)[] = [
  undefined,
  null,
  false,
  0,
  '',
  'nil',
  '<nil>',
  'none',
  'None',
  'null',
];

/** An error that says only this. With any other word, something else may be missing, such as a host or a table. */
const MISSING_KEY =
  /^(?:err(?:or)?:? ?)?(?:(?:404 |key ?)?not ?found|no ?such ?key|key ?does ?not ?exist)(?: ?error| ?exception)?\.?$/;

/** Whether the whole error says that the key was not found. A read with such an error has read nothing. */
export function isMissingKey(error: Json | undefined, key: Json | undefined): boolean {
  if (typeof error === 'object' && error !== null) {
    // It may also have the key, and a code of its protocol, as in `{ code: 5, message: 'not found' }`.
    const isCode = (part: Json): boolean =>
      typeof part === 'number' && (part < 400 || HTTP_MISSING_CODES.includes(part));
    const parts = Object.values(error).filter((part) => part !== key && !isCode(part));
    return parts.length > 0 && parts.every((part) => isMissingKey(part, key));
  }
  if (typeof error !== 'string') return false;
  const words = error.trim().split(/\s+/);
  // The error may name the key, as in `key "a" not found` or `key not found: a`.
  const withoutKey = words.filter((word) => word.replace(/^["'`]|["'`]$/g, '') !== String(key));
  return [words, withoutKey].some((text) =>
    MISSING_KEY.test(text.join(' ').toLowerCase().replaceAll(/[-_]/g, ' ').replace(/:$/, '')),
  );
}

/** Returns true if an error field reports an actual error. */
export function isError(error: Json | undefined): boolean {
  return !NO_ERROR.includes(error);
}
