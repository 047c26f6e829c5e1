/** When two runs fail in the same way. Searches group and accept failures by this, and shrinking preserves it. */

import type { ErrorCause } from '../../base/lib/error-cause.ts';
import { hashText } from '../../base/lib/hash.ts';
import { removeTerminalCodes } from '../../base/lib/terminal-codes.ts';
import { maskVaryingWords } from '../../base/lib/varying-words.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

/** Its cause is as the program has printed it, with numbers and secrets. */
export interface FailureIdentity extends ErrorCause {
  /** The name of a checker, or one of `points`, `assertion`, `protocol`, `tracer` and `crash`. */
  readonly checker: string;
  /** The kind of violation, or how a process has ended. */
  readonly kind?: string | undefined;
  readonly service?: string | undefined;
  /** Whether the cause may quote the values of a workload. */
  readonly hasWorkload?: boolean;
  /** The cause that 0.6.0 gave, if that was another. */
  readonly releasedCause?: string | undefined;
}

const MAX_CAUSE_LENGTH = 300;
/** An uncaught error of these kinds comes up at every line that uses the network, and has one cause. */
const CONNECTION_ERROR =
  /\bE(?:CONNRESET|CONNREFUSED|PIPE|TIMEDOUT|NOTFOUND)\b|fetch failed|(?:^|TypeError: )terminated\b|terminating connection|socket hang up|(?:connection|socket) (?:is )?(?:closed|lost|reset|refused|terminated)/i;

/** Formats an identity as one line, such as `recovery: a host does not start again (db): panic: no entry # (log.go:7)`. */
export function formatFingerprint(
  { checker, kind, service, cause = [], hasWorkload = false }: FailureIdentity,
  clean = removeTerminalCodes,
): string {
  const subject = kind && service ? `${kind} (${service})` : (kind ?? service);
  const parts = cause
    .map(clean)
    .map((line) =>
      service && CONNECTION_ERROR.test(line)
        ? 'a broken connection'
        : maskVaryingWords(line, { hasWorkload }),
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

/** Returns the part of an identity that says whose failure it is. */
export function describeProcess(
  { hosts, workload }: Scenario,
  node: number | undefined,
): Pick<FailureIdentity, 'service' | 'hasWorkload'> {
  const host = node === undefined ? undefined : hosts[hostNumber(node, hosts.length) - 1];
  return { service: host?.process?.service, ...(workload?.target !== undefined && { hasWorkload: true }) };
}
