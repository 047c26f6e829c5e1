import type { CallBody } from '../../sim/workloads/workload.ts';
import type { MessageBody } from './maelstrom-protocol.ts';

/**
 * Yields the requests for one workload call, and receives each reply as the result of `yield`. Most calls
 * need a single request. The generator is abandoned after a timeout.
 */
export type Conversation = Generator<CallBody, void, MessageBody>;

type Offsets = Record<string, number>;

/** Maximum number of polls in the final read of all logs. */
const MAX_FINAL_POLLS = 1000;

/**
 * Expands the calls of Maelstrom's `kafka` workload into requests, and keeps one client's read offset in each
 * log. Calls of other workloads pass through unchanged. See `Client` in maelstrom/workload/kafka.clj.
 */
export class KafkaClient {
  /** The next offset to read, by log key. */
  #offsets: Offsets = {};
  readonly #logKeys: Set<string>;

  /** @param logKeys the keys of all logs that any client has written to, shared by all clients */
  constructor(logKeys: Set<string>) {
    this.#logKeys = logKeys;
  }

  *startConversation(body: CallBody): Conversation {
    if (body.type === 'assign') return yield* this.#assign(body['keys'] as readonly string[]);
    if (body.type === 'poll') return yield* this.#pollAndCommit();
    if (body.type === 'poll-all') return yield* this.#readAll();
    if (body.type === 'send') this.#logKeys.add(String(body['key']));
    yield body;
  }

  /** Reads new messages from the assigned logs, and commits the offsets if there were any. */
  *#pollAndCommit(): Conversation {
    const readOffsets = this.#advanceOffsets(yield { type: 'poll', offsets: { ...this.#offsets } });
    if (Object.keys(readOffsets).length > 0) yield { type: 'commit_offsets', offsets: readOffsets };
  }

  /** Subscribes to the given logs. A log that is new to this client starts at its committed offset. */
  *#assign(keys: readonly string[]): Conversation {
    const reply = yield { type: 'list_committed_offsets', keys };
    if (reply['type'] === 'error') return;
    const committedOffsets = parseOffsets(reply['offsets']);
    this.#offsets = Object.fromEntries(
      keys.map((key) => [key, this.#offsets[key] ?? committedOffsets[key] ?? 0] as const),
    );
  }

  /** Reads each log from its beginning until a poll returns no new message. */
  *#readAll(): Conversation {
    this.#offsets = Object.fromEntries([...this.#logKeys].map((key) => [key, 0]));
    for (let pollCount = 0; pollCount < MAX_FINAL_POLLS; pollCount += 1) {
      const reply = yield { type: 'poll', offsets: { ...this.#offsets } };
      if (Object.keys(this.#advanceOffsets(reply)).length === 0) return;
    }
  }

  /** Moves the offsets past the messages in a poll reply. Returns the highest offset read from each log. */
  #advanceOffsets(reply: MessageBody): Offsets {
    const readOffsets: Offsets = {};
    for (const [key, messages] of Object.entries(reply['msgs'] ?? {})) {
      if (!Array.isArray(messages)) continue;
      // Each message is a pair of an offset and a value. Malformed ones are skipped.
      const offsets = messages.flatMap((message) => (Array.isArray(message) ? [Number(message[0])] : []));
      if (offsets.length === 0) continue;
      const lastOffset = offsets.reduce((a, b) => Math.max(a, b), 0);
      readOffsets[key] = lastOffset;
      this.#offsets[key] = Math.max(this.#offsets[key] ?? 0, lastOffset + 1);
    }
    return readOffsets;
  }
}

function parseOffsets(value: unknown): Offsets {
  if (typeof value !== 'object' || value === null) return {};
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, offset]) => (typeof offset === 'number' ? [[key, offset]] : [])),
  );
}
