/**
 * The keys that `sweep` and `explore` printed up to 0.7.0. Users' files have them, so nothing here may change. They are
 * hashes, or say less than today's keys, so they are derived from each failure instead of translated when a file is read.
 */

import { maskKey, maskStart, maskText } from '../../../base/os/secrets.ts';
import type { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { type FailureIdentity, formatHash } from '../../run/failure-identity.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { formatKey } from './failure-key.ts';

const MAX_ERROR_LENGTH = 200;
const NAMED_ERROR = /^(?:[\w.$]*(?:Error|Exception)\b[^:\n]*|panic): .*$/m;
const ANY_ERROR = /^.*(?:Error|Exception|panic|FATAL)\b.*$/m;
const CONNECTION_ERROR =
  /\bE(?:CONNRESET|CONNREFUSED|PIPE|TIMEDOUT|NOTFOUND)\b|fetch failed|terminat(?:ed|ing)\b|socket hang up|(?:connection|socket) (?:is )?(?:closed|lost|reset|refused)/i;

export function formatReleasedSweepKey(failure: JudgedRow | CustomProtocolError): string {
  if (!(failure instanceof Error)) return maskKey(formatRow(failure));
  const format = (start: string): string => `protocol: ${start.replaceAll(/\d+/g, '#')}`;
  const message = removeSignalNames(failure.rawMessage);
  return maskKey(
    format(message.slice(0, MAX_ERROR_LENGTH)),
    maskText(format(maskStart(message, MAX_ERROR_LENGTH))),
  );
}

export function formatReleasedExploreKey(failure: JudgedRow | CustomProtocolError, service = ''): string {
  if (!(failure instanceof Error)) return `${failure.checker}-${formatHash(formatRow(failure))}`;
  const { errorOutput = '' } = failure.facts;
  const [firstLine = ''] = removeSignalNames(failure.rawMessage).split('\n');
  const cause = (NAMED_ERROR.exec(errorOutput) ?? ANY_ERROR.exec(errorOutput))?.[0].trim();
  const text = cause === undefined ? firstLine : `${firstLine}: ${cause}`;
  const [position = ''] = /\([^()]+:\d+\)$/.exec(text) ?? [];
  const masked = text.slice(0, text.length - position.length).replaceAll(/\w*\d\w*/g, '#') + position;
  return `protocol-${formatHash(`${service} ${CONNECTION_ERROR.test(text) ? 'ends at a broken connection' : masked}`)}`;
}

/** Returns the keys that 0.6.0 and 0.7.0 printed. The former did not mask the values of a workload, or remove colours. */
export function listPreviousKeys(identity: FailureIdentity): readonly [of060: string, of070: string] {
  const { kind, releasedCause, previousCause = identity.cause } = identity;
  const previous = {
    ...identity,
    kind: kind && removeSignalNames(kind),
    cause: previousCause?.map(removeSignalNames),
  };
  return [
    formatKey({ ...previous, ...(releasedCause && { cause: [releasedCause] }), hasWorkload: false }, String),
    formatKey(previous),
  ];
}

/** Up to 0.7.0, a signal had only its number. */
function removeSignalNames(text: string): string {
  return text.replaceAll(/(\bsignal \d+), SIG\w+/g, '$1');
}

function formatRow({ checker, witness, verdict }: JudgedRow): string {
  return `${checker}: ${witness?.kind ?? verdict}`;
}

const LEGACY_ID = /^(?:\d+|(?=.*\d).{8,})$/s;

/** Returns a text with its route as 0.4.0 has named it, which took the digits of an escape for those of an ID. */
export function toLegacyRoute(text: string): string {
  return text.replace(/(?<=\/)(?=[^/ #]*%)[^/ #]+/g, (segment) => (LEGACY_ID.test(segment) ? '?' : segment));
}
