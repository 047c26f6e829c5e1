import type { Message, SingleMessage } from '../core/message.ts';
import { absorb, hashText } from '../lib/hash.ts';
import type { AnyMessage } from './custom-protocol.ts';
import { flag, uint } from './fields/basic.ts';
import { list, maybe } from './fields/compound.ts';
import type { Field } from './fields/field.ts';
import type { Table } from './fields/table.ts';
import { formatByTable, hashByTable, unionFromTable } from './fields/table.ts';
import { formatFew } from './format/record.ts';
import { LEGACY_MESSAGE_HASHES } from './legacy-hashes.ts';
import { MEMBERSHIP_MESSAGES } from './messages/membership.ts';
import { OWNERSHIP_MESSAGES } from './messages/ownership.ts';
import { REPAIR_MESSAGES } from './messages/repair.ts';
import { REQUEST_MESSAGES } from './messages/requests.ts';
import { WATCH_AND_CACHE_MESSAGES } from './messages/watch-and-cache.ts';

/** All messages between nodes, by subject. */
export const MESSAGE_FAMILIES = {
  members: MEMBERSHIP_MESSAGES,
  operations: { ...REQUEST_MESSAGES, ...WATCH_AND_CACHE_MESSAGES },
  repair: REPAIR_MESSAGES,
  ownership: OWNERSHIP_MESSAGES,
};

/**
 * All messages between nodes. Every node in a cluster must use the same codes and fields, so nodes compare
 * `MESSAGE_FORMAT` when they connect.
 */
export const MESSAGES: Table<SingleMessage> = {
  ...MEMBERSHIP_MESSAGES,
  ...REQUEST_MESSAGES,
  ...WATCH_AND_CACHE_MESSAGES,
  ...REPAIR_MESSAGES,
  ...OWNERSHIP_MESSAGES,
};

type Bundle = Extract<Message, { readonly kind: 'bundle' }>;

const singleMessageField = unionFromTable(MESSAGES);
const bundleField = list(singleMessageField);
const epochField = maybe(uint);

/**
 * The wire encoding of a message: a flag (0 for a single message, 1 for a bundle), the optional epoch that the
 * message is addressed to, then the content.
 */
export const messageField: Field<Message> = {
  write: (writer, value) => {
    const isBundle = value.kind === 'bundle';
    flag.write(writer, isBundle);
    epochField.write(writer, value.inEpoch);
    if (isBundle) bundleField.write(writer, value.messages);
    else singleMessageField.write(writer, value);
  },
  read: (reader) => {
    const isBundle = flag.read(reader);
    const epoch = epochField.read(reader);
    const content: { inEpoch?: number } & (SingleMessage | Bundle) = isBundle
      ? { kind: 'bundle', messages: bundleField.read(reader) }
      : singleMessageField.read(reader);
    if (epoch !== undefined) content.inEpoch = epoch;
    return content;
  },
  digest: (h, value) => absorb(h, hashMessage(value)),
  toJson: (value) => {
    const { kind, inEpoch: epoch } = value;
    const content =
      kind === 'bundle'
        ? // The name `letters` is part of the released trace format.
          { kind, letters: value.messages.map(messageField.toJson) }
        : singleMessageField.toJson(value);
    return epoch === undefined ? content : { ...(content as object), inEpoch: epoch };
  },
};

const hashSingleMessage = hashByTable(MESSAGES, LEGACY_MESSAGE_HASHES, 0x100);

/** A 32-bit hash of the message. Heartbeat lists are very frequent, so only a sample of each is hashed. */
export function hashMessage(message: AnyMessage): number {
  if (message.kind === 'guest') return hashText(message.text, 90);
  const hash =
    message.kind === 'bundle'
      ? message.messages.reduce((h, part) => absorb(h, hashMessage(part)), 43)
      : hashSingleMessage(message);
  return message.inEpoch === undefined ? hash : absorb(hash, message.inEpoch);
}

/** A short human-readable description of the message. */
export function formatMessage(message: AnyMessage): string {
  if (message.kind === 'guest') return message.text;
  if (message.kind !== 'bundle') return formatByTable(MESSAGES, message);
  return `${message.messages.length} messages: ${formatFew(message.messages.map(formatMessage))}`;
}

export function messageToJson(message: AnyMessage): unknown {
  return message.kind === 'guest'
    ? { kind: message.kind, body: JSON.parse(message.text) }
    : messageField.toJson(message);
}
