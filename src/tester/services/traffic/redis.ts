/** The protocol of Redis, RESP2 and RESP3. Source: its "Serialization protocol specification". */
import { Queue } from '../../../base/lib/queue.ts';
import { cut } from '../../../base/lib/readable-text.ts';
import { type ByteStream, expectThat, type Parsing } from './bytes.ts';
import type { Conversation, OpenExchange, ProtocolParser } from './conversation.ts';
import type { ExchangeResult, ValueText } from './exchange.ts';
import { describeRedisCommand } from './redis-commands.ts';
import { createErrorResult, formatBytes, MAX_ROWS, MAX_VALUE_LENGTH, toLine } from './values.ts';

/** `type` is the first byte. A map has its keys and values in turn. */
export type RespValue = { readonly type: string } & (
  | { readonly text: ValueText; readonly items?: never }
  | { readonly items: readonly RespValue[]; readonly text?: never }
);

interface Pending {
  readonly name: string;
  readonly exchange: OpenExchange;
  /** A subscription is confirmed once for each channel. */
  missingReplies: number;
}

const MAX_DEPTH = 50;
const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/i;
const MESSAGE = /^[ps]?message$/;
/** For these, a reply of 0 says that nothing was changed. */
const COUNTS_CHANGES = /^(?:H?SETNX|MSETNX|DEL|UNLINK|HDEL|SADD|SREM|ZREM|LREM|P?EXPIRE(?:AT)?|RENAMENX)$/;
/** For these, nil does. */
const NIL_IF_UNCHANGED = /^SET$|POP|MOVE|^XREADGROUP$/;

export const REDIS: ProtocolParser = {
  name: 'redis',
  firstSide: 'client',
  recognize: (bytes) =>
    /^\*(?:\d{0,9}|\d{1,9}\r\n?)$/.test(bytes) ? undefined : /^\*\d{1,9}\r\n\$/.test(bytes),
  start(conversation) {
    const pending = new Queue<Pending>();
    return { client: readCommands(conversation, pending), server: readReplies(conversation, pending) };
  },
};

export function* readRespValue(
  stream: ByteStream,
  toText: (bytes: string) => string = formatBytes,
  depth = 0,
): Parsing<RespValue> {
  const line = yield* stream.takeLine();
  const [type, rest] = [line.charAt(0), line.slice(1)];
  expectThat(type !== '' && depth < MAX_DEPTH);
  if ('+-:,(#'.includes(type)) return { type, text: toText(rest) };
  if (type === '_' || rest === '-1') return { type, text: null };
  expectThat('$!=*~>%|'.includes(type) && /^\d+$/.test(rest));
  if ('$!='.includes(type)) {
    const bytes = yield* stream.take(Number(rest));
    expectThat((yield* stream.takeLine()) === '');
    // A verbatim string begins with its format, as in `txt:`.
    return { type, text: toText(type === '=' ? bytes.slice(4) : bytes) };
  }
  const items: RespValue[] = [];
  while (items.length < Number(rest) * ('%|'.includes(type) ? 2 : 1))
    items.push(yield* readRespValue(stream, toText, depth + 1));
  // Attributes precede the value that they are about.
  return type === '|' ? yield* readRespValue(stream, toText, depth + 1) : { type, items };
}

function* readCommands(conversation: Conversation, pending: Queue<Pending>): Parsing {
  for (;;) {
    const { items = [] } = yield* readRespValue(conversation.client);
    const words = items.map(({ text }) => text ?? '');
    const name = words[0]?.toUpperCase();
    expectThat(name !== undefined);
    const exchange = conversation.addRequest(describeRedisCommand(words));
    // After this, replies no longer match commands.
    if (/^CLIENT REPLY (?:OFF|SKIP)/i.test(exchange.text)) return;
    conversation.joinTransaction(exchange);
    pending.push({ name, exchange, missingReplies: SUBSCRIPTION.test(name) ? words.length - 1 : 1 });
  }
}

function* readReplies(conversation: Conversation, pending: Queue<Pending>): Parsing {
  let isSubscribed = false;
  /** The commands since MULTI, whose results come with that of EXEC. */
  let queued: Pending[] = [];
  for (;;) {
    const value = yield* readRespValue(conversation.server);
    const next = pending.first;
    const kind = value.items?.[0]?.text ?? '';
    const isConfirmation: boolean =
      SUBSCRIPTION.test(kind) && (isSubscribed || SUBSCRIPTION.test(next?.name ?? ''));
    if (isConfirmation) isSubscribed = value.items?.[2]?.text !== '0';
    const isPush = isConfirmation
      ? next?.name !== kind.toUpperCase()
      : value.type === '>' || (isSubscribed && MESSAGE.test(kind));
    if (isPush || next === undefined) {
      conversation.addPush(isPush ? kind : 'message', toResult(value, ''));
      continue;
    }
    const { name, exchange } = next;
    next.missingReplies = isConfirmation ? next.missingReplies - 1 : 0;
    conversation.extendReply(exchange, next.missingReplies > 0 ? undefined : toResult(value, name));
    if (next.missingReplies <= 0) pending.shift();
    if (value.type === '+' && value.text === 'QUEUED') queued.push(next);
    if (exchange.role !== 'commit' && exchange.role !== 'rollback') continue;
    conversation.settleTransaction(exchange, value.items === undefined ? 'rolled-back' : 'committed');
    for (const [index, command] of queued.entries()) {
      const item = value.items?.[index];
      if (item !== undefined) command.exchange.result = toResult(item, command.name);
    }
    queued = [];
  }
}

function toResult(value: RespValue, name: string): ExchangeResult {
  const { type, text, items } = value;
  if (type === '-' || type === '!') {
    const [code = '', ...message] = (text ?? '').split(' ');
    return createErrorResult(code, message.join(' '));
  }
  const values = items ?? (text === null ? [] : [value]);
  const isUnchanged =
    text === null ? NIL_IF_UNCHANGED.test(name) : type === ':' && text === '0' && COUNTS_CHANGES.test(name);
  return {
    summary: toLine(formatValue(value)) || '""',
    rows: values.slice(0, MAX_ROWS).map((item) => [item.text === null ? null : formatValue(item)]),
    rowCount: values.length,
    ...(isUnchanged ? { changedCount: 0 } : {}),
  };
}

function formatValue({ text, items }: RespValue): string {
  if (items === undefined) return text ?? 'nil';
  const shown = items.slice(0, MAX_ROWS).map(formatValue);
  return cut(`[${shown.join(', ')}${items.length > MAX_ROWS ? ', …' : ''}]`, MAX_VALUE_LENGTH);
}
