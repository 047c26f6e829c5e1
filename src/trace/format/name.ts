import type { NodeId } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';

// Names of nodes, keys, values and versions in human-readable text.

const MAX_CHARACTERS = 40;
const MAX_BODY_CHARACTERS = 160;

/** Formats a node for display: `n3`. */
export function nodeName(node: NodeId | number): string {
  return `n${node}`;
}

/** Formats a value: `'red'`, shortened if it is long. A tombstone is `no value`. */
export function valueName(value: string | null): string {
  return value === null ? 'no value' : `'${shorten(value, MAX_CHARACTERS)}'`;
}

/** JSON of a program's message, shortened if it is long. */
export function bodyName(text: string): string {
  return shorten(text, MAX_BODY_CHARACTERS);
}

/** The headers of a key that is a whole HTTP request. They are left out, since the first line identifies it. */
const HEADERS = /(?<=^[A-Z]+ \/[^\n]*)\n.*$/s;

/** A key, shortened if it is long. */
export function keyName(key: string): string {
  return shorten(key.replace(HEADERS, ''), MAX_CHARACTERS);
}

/** The printable beginning of a text, with `…` if there is more. */
export function shorten(text: string, maxCharacters: number): string {
  const printableText = printable(text);
  return printableText.length <= maxCharacters ? printableText : `${printableText.slice(0, maxCharacters)}…`;
}

/** Counter, writer and incarnation: `640@n4.1`; a plus marks the end of an expired value. */
export function versionName({ counter, writer, incarnation, expired }: Version): string {
  return `${counter}@${nodeName(writer)}.${incarnation}${expired === true ? '+' : ''}`;
}

/**
 * Replaces characters that would control a terminal, such as escape codes and changes of direction, by a visible
 * symbol.
 */
export function printable(text: string): string {
  let result = '';
  for (const letter of text) {
    const code = letter.codePointAt(0) ?? 0;
    const isControl = code < 0x20 || (code >= 0x7f && code < 0xa0) || changesDirection(code);
    result += isControl ? '�' : letter;
  }
  return result;
}

function changesDirection(code: number): boolean {
  return (
    (code >= 0x200e && code <= 0x200f) ||
    (code >= 0x2028 && code <= 0x202e) ||
    (code >= 0x2066 && code <= 0x2069)
  );
}
