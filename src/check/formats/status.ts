/**
 * Interprets the status and error fields of third-party histories: did the operation happen, not happen, or is it
 * unknown?
 */
import type { Json } from '../../lib/json.ts';
import type { EventType } from '../history/event.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';

/** How an operation ended. `missing`: the key does not exist. */
export type Status = Exclude<EventType, 'invoke'> | 'missing';

/** Words for the status of an operation, in lower case and without punctuation. */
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
  missing: ['notfound', 'nosuchkey', 'keynotfound'],
  info: ['info', 'unknown', 'false', 'no', 'n', 'maybe', 'indeterminate', 'pending', 'open'],
};

const outcomesByWord = new Map(
  (['ok', 'fail', 'missing', 'info'] as const).flatMap((outcome) =>
    statusWords[outcome].map((word) => [word, outcome] as const),
  ),
);

/** Words in an error message that mean that the outcome of the operation is unknown. */
const ERROR_WORDS =
  /err|fail|time|deadline|exce|reset|refus|clos|lost|unavail|cancel|abort|reject|crash|connect|interrupt|killed|conflict/;

/** A status code of HTTP, with or without its reason. */
const HTTP = /^([1-5]\d\d)(\s.*)?$/;
/** Accepted: not done yet. Request Timeout, Too Early, Client Closed Request: perhaps done. */
const UNCERTAIN = [202, 408, 425, 499];

/**
 * The meaning of a status, in any case and spelling.
 * @throws HistoryError for an unknown word: if it counted as an unknown result, it would hide what the
 * operation proves
 */
export function parseStatus(status: Json | undefined, line: number): Status {
  if (status === undefined || status === null) return 'ok';
  const text = typeof status === 'object' ? '' : String(status).trim().toLowerCase();
  const code = HTTP.exec(text)?.[1];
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
  if (UNCERTAIN.includes(code)) return 'info';
  if (code === 404 || code === 410) return 'missing';
  if (code >= 200 && code < 300) return 'ok';
  return code >= 400 && code < 500 ? 'fail' : 'info';
}

/** Values that programs write if there was no error. */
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

/** Whether an operation reports an error. If so, its value is not a result, and its outcome is unknown. */
export function isError(error: Json | undefined): boolean {
  return !NO_ERROR.includes(error);
}
