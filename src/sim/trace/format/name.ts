/** Formats nodes, keys, values and versions for people. User data is truncated and sanitized. */
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Version } from '../../../base/model/version.ts';

const MAX_CHARACTERS = 40;
const MAX_BODY_CHARACTERS = 160;

/** Formats a node for display: `n3`. */
export function nodeName(node: NodeId | number): string {
  return `n${node}`;
}

/** Formats a value in quotes, truncated if it is long. A tombstone is `no value`. */
export function formatValue(value: string | null): string {
  return value === null ? 'no value' : `'${shorten(value, MAX_CHARACTERS)}'`;
}

/** Formats the JSON body of a program's message, truncated if it is long. */
export function formatProgramBody(text: string): string {
  return shorten(text, MAX_BODY_CHARACTERS);
}

/** Matches all but the first line of an HTTP request, which the simulated HTTP services use as a key. */
const HTTP_HEADERS = /(?<=^[A-Z]+ \/[^\n]*)\n.*$/s;

/** Formats a key, truncated if it is long. An HTTP request is reduced to its first line. */
export function formatKey(key: string): string {
  return shorten(key.replace(HTTP_HEADERS, ''), MAX_CHARACTERS);
}

/** Sanitizes `text` and truncates it to `maxCharacters`, appending `…` if anything was cut. */
export function shorten(text: string, maxCharacters: number): string {
  const printableText = sanitize(text);
  return printableText.length <= maxCharacters ? printableText : `${printableText.slice(0, maxCharacters)}…`;
}

/**
 * Formats a version as counter@writer.incarnation, such as `640@n4.1`. A trailing `+` marks an expired value.
 * Distinct versions give distinct strings, so the result can serve as a map key.
 */
export function formatVersion({ counter, writer, incarnation, expired }: Version): string {
  return `${counter}@${nodeName(writer)}.${incarnation}${expired === true ? '+' : ''}`;
}

/** C0 and C1 controls, DEL, the separators of lines and paragraphs, and bidirectional marks, overrides and isolates. */
const CONTROLS = /[\p{Cc}\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu;

/** Replaces characters that could manipulate a terminal, such as escape codes and bidi overrides, with U+FFFD. */
export function sanitize(text: string): string {
  return text.replace(CONTROLS, '�');
}

/** Like `sanitize`, for what a program has printed: colors are removed, and line breaks are kept. */
export function sanitizeOutput(printed: string): string {
  return toPlainText(printed).split('\n').map(sanitize).join('\n');
}
