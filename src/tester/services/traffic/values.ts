/** Turns bytes into text for people, within limits. */

import { cut, isText } from '../../../base/lib/readable-text.ts';
import { formatCount } from '../../../base/lib/words.ts';
import type { ErrorClass, ExchangeResult, ValueText } from './exchange.ts';

/** What stands for a password. */
export const MASK = '***';
/** The limits of a value, and of a statement or a body, in characters. */
export const MAX_VALUE_LENGTH = 500;
export const MAX_TEXT_LENGTH = 4000;
const MAX_SUMMARY_LENGTH = 400;
export const MAX_ROWS = 20;
export const DAY_MS = 86_400_000;
/** A character of UTF-8 has at most this many bytes. */
const MAX_CHARACTER_BYTES = 4;

/** Makes one line of limited length. */
export function toLine(text: string): string {
  return cut(text.replaceAll(/\s+/g, ' ').trim(), MAX_SUMMARY_LENGTH);
}

const HEX_OF_BYTE = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

export function toHex(bytes: string): string {
  let text = '';
  for (let index = 0; index < bytes.length; index += 1) text += HEX_OF_BYTE[bytes.charCodeAt(index)];
  return text;
}

/** Decodes UTF-8. Bytes that are not valid stay as they are. */
export function decodeUtf8(bytes: string): string {
  return bytes.replaceAll(
    /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/g,
    (sequence) => {
      let code = sequence.charCodeAt(0) & (0xff >> (sequence.length + 1));
      for (const byte of sequence.slice(1)) code = (code << 6) | (byte.charCodeAt(0) & 0x3f);
      return code <= 0x10_ffff ? String.fromCodePoint(code) : sequence;
    },
  );
}

/** Formats bytes as text if they are text, and otherwise in hexadecimal. */
export function formatBytes(bytes: string, maxLength = MAX_VALUE_LENGTH): string {
  // A control character of ASCII shows that it is no text, without decoding.
  if (!/[^\t\n\r\x20-\uffff]/.test(bytes.slice(0, maxLength))) {
    const text = cut(decodeUtf8(bytes.slice(0, (maxLength + 1) * MAX_CHARACTER_BYTES)), maxLength);
    if (isText(text)) return text;
  }
  return cut(`\\x${toHex(bytes.slice(0, Math.ceil(maxLength / 2)))}`, maxLength);
}

/** Formats milliseconds since 1970 as in ISO 8601. Source: Howard Hinnant, `civil_from_days`. */
export function formatTime(ms: number): string {
  const days = Math.floor(ms / DAY_MS);
  const era = Math.floor((days + 719_468) / 146_097);
  const dayOfEra = days + 719_468 - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra -
      Math.floor(dayOfEra / 1460) +
      Math.floor(dayOfEra / 36_524) -
      Math.floor(dayOfEra / 146_096)) /
      365,
  );
  // Years begin in March here.
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const month = Math.floor((5 * dayOfYear + 2) / 153);
  const year = era * 400 + yearOfEra + (month < 10 ? 0 : 1);
  const date = formatDate(year, ((month + 2) % 12) + 1, dayOfYear - Math.floor((153 * month + 2) / 5) + 1);
  const time = ms - days * DAY_MS;
  const clock = formatClock(
    Math.floor(time / 3_600_000),
    Math.floor(time / 60_000) % 60,
    Math.floor(time / 1000) % 60,
  );
  return `${date}T${clock}.${pad(time % 1000, 3)}Z`;
}

export function formatDate(year: number, month: number, day: number): string {
  return `${pad(year, 4)}-${pad(month, 2)}-${pad(day, 2)}`;
}

export function formatClock(...parts: readonly [hours: number, minutes: number, seconds: number]): string {
  return parts.map((part) => pad(part, 2)).join(':');
}

export function pad(number: number, digitCount: number): string {
  return `${number}`.padStart(digitCount, '0');
}

/** Collects the rows of a result, and keeps the first. */
export class RowCollector {
  columns: readonly string[] = [];
  readonly #rows: (readonly ValueText[])[] = [];
  readonly #noun: string;
  #count = 0;

  constructor(noun = 'row') {
    this.#noun = noun;
  }

  /** `read` is called only if the row is kept. */
  add(read: () => readonly ValueText[]): void {
    if (this.#count < MAX_ROWS) this.#rows.push(read());
    this.#count += 1;
  }

  toResult(): ExchangeResult {
    const { columns } = this;
    return { summary: toLine(this.#summarize()), columns, rows: this.#rows, rowCount: this.#count };
  }

  #summarize(): string {
    const [row] = this.#rows;
    if (row === undefined) return `no ${this.#noun}s`;
    if (this.#count > 1) return formatCount(this.#count, this.#noun);
    if (row.length === 1) return row[0] ?? 'NULL';
    return row.map((value, index) => `${this.columns[index] ?? '?'} = ${value ?? 'NULL'}`).join(', ');
  }
}

export function createChangeResult(changedCount: number, noun = 'row'): ExchangeResult {
  return { summary: `${formatCount(changedCount, noun)} changed`, changedCount };
}

/** @param classes by the codes of this server */
export function createErrorResult(
  code: string,
  message: string,
  classes?: ReadonlyMap<string, ErrorClass>,
): ExchangeResult {
  const errorClass = classes?.get(code);
  return { summary: toLine(`error ${code}: ${message}`), error: code, ...(errorClass && { errorClass }) };
}

/** Formats a value as SQL would have it. */
export function formatLiteral(value: ValueText): string {
  if (value === null) return 'NULL';
  return /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(value) ? value : `'${value.replaceAll("'", "''")}'`;
}
