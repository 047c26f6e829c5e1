import type { CallBody } from '../../scenario/maelstrom/call-workload.ts';
import type { MessageBody } from './maelstrom-protocol.ts';

/**
 * The requests that a client sends for one call of its workload; most calls need only one. Each `yield` returns the
 * reply; after a timeout the conversation is not continued.
 */
export type Conversation = Generator<CallBody, void, MessageBody | undefined>;

type Offsets = Record<string, number>;

/** Limit for the polls of a client that reads all logs at the end. */
const MAX_FINAL_POLLS = 1000;

/**
 * The state of one client of Maelstrom. In the workload `kafka` these are its offsets in the logs that it reads; all
 * other workloads need none. Source: `Client` in maelstrom/workload/kafka.clj.
 */
export class ClientState {
  /** Where the client continues reading, by log. */
  #offsets: Offsets = {};
  readonly #logs: Set<string>;

  /** @param logs the logs to which any client has written; shared by all clients */
  constructor(logs: Set<string>) {
    this.#logs = logs;
  }

  *startConversation(body: CallBody): Conversation {
    switch (body.type) {
      case 'send':
        this.#logs.add(String(body['key']));
        yield body;
        return;
      case 'assign':
        return yield* this.#assign(body['keys'] as readonly string[]);
      case 'poll': {
        const reply = yield { type: 'poll', offsets: { ...this.#offsets } };
        const readOffsets = this.#advance(reply);
        if (Object.keys(readOffsets).length > 0) yield { type: 'commit_offsets', offsets: readOffsets };
        return;
      }
      case 'poll-all':
        return yield* this.#readAll();
      default:
        yield body;
    }
  }

  *#assign(keys: readonly string[]): Conversation {
    const reply = yield { type: 'list_committed_offsets', keys };
    if (reply === undefined || reply['type'] === 'error') return;
    const committed = parseOffsets(reply['offsets']);
    this.#offsets = Object.fromEntries(
      keys.map((key) => [key, this.#offsets[key] ?? committed[key] ?? 0] as const),
    );
  }

  /** Reads each log from its beginning until a poll returns no new message. */
  *#readAll(): Conversation {
    this.#offsets = Object.fromEntries([...this.#logs].map((key) => [key, 0]));
    for (let polls = 0; polls < MAX_FINAL_POLLS; polls += 1) {
      const reply = yield { type: 'poll', offsets: { ...this.#offsets } };
      if (Object.keys(this.#advance(reply)).length === 0) return;
    }
  }

  /** @returns the highest offset that was read of each log */
  #advance(reply: MessageBody | undefined): Offsets {
    const readOffsets: Offsets = {};
    for (const [key, messages] of Object.entries(reply?.['msgs'] ?? {})) {
      if (!Array.isArray(messages)) continue;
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
