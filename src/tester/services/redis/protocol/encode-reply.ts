import { formatDouble } from '../data/numbers.ts';
import { Collection, Double, ErrorReply, NULL_ARRAY, type Reply, Status, VerbatimText } from './reply.ts';

export type ProtocolVersion = 2 | 3;

const RESP3_PREFIXES = { map: '%', set: '~', push: '>' } as const;

/** Encodes a reply in RESP, the Redis wire protocol. Returns a binary string, with one character per byte. */
export function encodeReply(reply: Reply, version: ProtocolVersion): string {
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${reply}\r\n`;
  if (reply === null) return version === 3 ? '_\r\n' : '$-1\r\n';
  if (reply === NULL_ARRAY) return version === 3 ? '_\r\n' : '*-1\r\n';
  if (reply instanceof Status) return `+${reply.text}\r\n`;
  if (reply instanceof ErrorReply) return `-${reply.text.replace(/[\r\n]/g, ' ')}\r\n`;
  if (reply instanceof Double) {
    const text = formatDouble(reply.value);
    return version === 3 ? `,${text}\r\n` : encodeReply(text, version);
  }
  if (reply instanceof VerbatimText) {
    if (version === 2) return encodeReply(reply.text, version);
    const payload = `txt:${reply.text}`;
    return `=${payload.length}\r\n${payload}\r\n`;
  }
  if (reply instanceof Collection) {
    if (reply.kind === 'separate') return encodeItems(reply.items, version);
    const count = reply.kind === 'map' ? reply.items.length / 2 : reply.items.length;
    if (version === 3) return `${RESP3_PREFIXES[reply.kind]}${count}\r\n${encodeItems(reply.items, version)}`;
    return encodeReply(reply.items, version);
  }
  return `*${reply.length}\r\n${encodeItems(reply, version)}`;
}

function encodeItems(items: readonly Reply[], version: ProtocolVersion): string {
  let text = '';
  for (const item of items) text += encodeReply(item, version);
  return text;
}
