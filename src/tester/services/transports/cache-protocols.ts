/** The two protocols of lines whose responses state their own length. Sources: Redis's RESP, and memcached's protocol.txt. */

import type { StoreResponse } from '../responses/response-kind.ts';
import { NOT_FOUND, SERVER_ERROR, SUCCESS } from '../responses/response-kind.ts';
import { ByteStream, UndecodableError } from '../traffic/bytes.ts';
import type { RespValue } from '../traffic/redis.ts';
import { readRespValue } from '../traffic/redis.ts';
import { decodeUtf8 } from '../traffic/values.ts';

/** Undefined for the bytes of another protocol. */
export type Decoded = StoreResponse | 'incomplete' | undefined;

const RESP_START = /^(?:\+.*|-[A-Z].*|[:$*]-?\d+|_)\r\n/;
const MEMCACHED_VALUE = /^VALUE \S+ \d+ (\d+)(?: \d+)?\r\n/;

/** @param replyCount how many commands were sent. The first error, or else the last reply, is the response. */
export function decodeCacheResponse(bytes: string, replyCount: number): Decoded {
  if (RESP_START.test(bytes)) return decodeResp(bytes, replyCount);
  if (bytes === 'END\r\n') return { status: NOT_FOUND, code: '', body: 'END' };
  const [head, length] = MEMCACHED_VALUE.exec(bytes) ?? [];
  if (head === undefined) return undefined;
  const end = head.length + Number(length);
  return bytes.includes('END\r\n', end) ? toValue(bytes.slice(head.length, end)) : 'incomplete';
}

/** Whether the bytes are one simple or bulk string of RESP, or one number, with nothing after it. */
export function isOneRespValue(bytes: string): boolean {
  const [head] = /^(?:\+.*|[:$]-?\d+)\r\n/.exec(bytes) ?? [];
  const length = head?.startsWith('$') ? Number(head.slice(1)) : -1;
  return head !== undefined && bytes.length === head.length + (length < 0 ? 0 : length + 2);
}

function decodeResp(bytes: string, replyCount: number): Decoded {
  const stream = new ByteStream();
  stream.add(bytes);
  try {
    for (let count = 1; ; count += 1) {
      const { done, value } = readRespValue(stream, String).next();
      if (!done) return 'incomplete';
      const error = [value, ...(value.items ?? [])].find(({ type }) => type === '-');
      if (error !== undefined) return fromResp(error);
      // After another command, a number is likely that of WAIT, and is then part of the outcome.
      if (count === replyCount)
        return {
          ...fromResp(value),
          ...(count > 1 && value.type === ':' && { code: `integer ${value.text}` }),
        };
    }
  } catch (error) {
    if (error instanceof UndecodableError) return undefined;
    throw error;
  }
}

function fromResp(value: RespValue): StoreResponse {
  const toJson = ({ items, text }: RespValue): unknown => items?.map(toJson) ?? text;
  const { type, text = JSON.stringify(toJson(value)) } = value;
  if (text === null) return { status: NOT_FOUND, code: '', body: '(nil)' };
  return type === '$'
    ? toValue(text)
    : { status: type === '-' ? SERVER_ERROR : SUCCESS, code: '', body: decodeUtf8(text) };
}

function toValue(bytes: string): StoreResponse {
  return { status: SUCCESS, code: '', body: decodeUtf8(bytes), isValue: true };
}

export function encodeRespArray(words: readonly string[]): string {
  return `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;
}
