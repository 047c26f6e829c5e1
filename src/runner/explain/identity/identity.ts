/** When two runs fail in the same way. Searches group and accept failures by this, and shrinking preserves it. */

import { hashText } from '../../../base/lib/hash.ts';

export interface FailureIdentity {
  /** The name of a checker, or one of `points`, `assertion`, `protocol`, `tracer` and `crash`. */
  readonly checker: string;
  /** The kind of violation, or how a process has ended. */
  readonly kind?: string | undefined;
  readonly service?: string | undefined;
  /** As the program has printed it, with its numbers and secrets. */
  readonly cause?: readonly string[] | undefined;
}

const MAX_CAUSE_LENGTH = 300;
/** An uncaught error of these kinds comes up at every line that uses the network, and has one cause. */
const CONNECTION_ERROR =
  /\bE(?:CONNRESET|CONNREFUSED|PIPE|TIMEDOUT|NOTFOUND)\b|fetch failed|(?:^|TypeError: )terminated\b|terminating connection|socket hang up|(?:connection|socket) (?:is )?(?:closed|lost|reset|refused|terminated)/i;
/** A word or several that punctuation joins, such as a number, time, address, ID or source position. */
const TOKEN = /\w+(?:[-.:\u00b5]\w+)*/g;
/** Two panics with the same message are told apart by their lines. */
const SOURCE_LINE = /^.+\.(?:[cm]?[jt]sx?|go|rs|py|rb|php|java|kt|scala|cs|c|cc|cpp|h|erl|exs?|zig):\d+/;

/** Formats an identity as one line, such as `recovery: a host does not start again (db): panic: no entry # (log.go:7)`. */
export function formatFingerprint({ checker, kind, service, cause = [] }: FailureIdentity): string {
  const subject = kind && service ? `${kind} (${service})` : (kind ?? service);
  const parts = cause.map((line) =>
    service && CONNECTION_ERROR.test(line) ? 'a broken connection' : maskValues(line),
  );
  const text = [...new Set(parts)].join('; ').replaceAll(/\s+/g, ' ').trim();
  const short =
    text.length > MAX_CAUSE_LENGTH ? `${text.slice(0, MAX_CAUSE_LENGTH)}… ${formatHash(text)}` : text;
  return [checker, subject, short]
    .filter(Boolean)
    .join(': ')
    .replaceAll(/[\p{Cc}\p{Cs}\u2028\u2029]+/gu, ' ');
}

export function parseFingerprint(text: string): { readonly checker: string; readonly reason: string } {
  // Split at the first colon: checker names contain none, but reasons may.
  const colon = text.indexOf(': ');
  return { checker: text.slice(0, colon), reason: text.slice(colon + 2) };
}

export function formatHash(text: string): string {
  return (hashText(text, 0) >>> 0).toString(16).padStart(8, '0');
}

function maskValues(line: string): string {
  return line
    .replaceAll(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b[a-f]{8,}\b/gi, '0')
    .replaceAll(
      TOKEN,
      (token) =>
        SOURCE_LINE.exec(token)?.[0] ??
        token.replaceAll(/[\w\u00b5]+/g, (word) => (/\d/.test(word) ? '#' : word)),
    )
    .replaceAll(/(?:(?<!\w)-)?#(?:[-.:,/ ]+#)*/g, '#');
}
