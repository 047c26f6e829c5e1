import { isText } from '../../../base/lib/readable-text.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { type Conversation, createCommand, type OpenExchange } from './conversation.ts';
import type { ByteRange, Side } from './exchange.ts';
import { decodeUtf8, MAX_VALUE_LENGTH, toLine } from './values.ts';

/** Shows traffic as bytes. An exchange is what the client sends, and what the server sends next. */
export class UnknownTraffic {
  readonly #conversation: Conversation;
  /** Whether text may be shown. The rest of a known protocol may have passwords, and begins in mid-message. */
  readonly #showsText: boolean;
  /** The decoded requests whose replies are among the bytes. */
  #unanswered: readonly OpenExchange[];
  #exchange: OpenExchange | undefined;
  #side: Side | undefined;
  /** The first bytes since the direction changed. */
  #start = '';

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
    this.#showsText = conversation.protocol === 'unknown';
    this.#unanswered = conversation.exchanges.filter(
      ({ result, expects }) => !result && expects !== 'nothing',
    );
    conversation.protocol = 'unknown';
  }

  read(side: Side): void {
    const conversation = this.#conversation;
    const bytes = conversation[side].takeUpTo(Number.POSITIVE_INFINITY);
    if (conversation[side].offset === conversation.assigned[side]) return;
    const hasTurned = side !== this.#side;
    this.#side = side;
    this.#start = (hasTurned ? bytes : this.#start + bytes).slice(0, MAX_VALUE_LENGTH);
    if (this.#exchange === undefined || (hasTurned && side === 'client')) {
      const role = side === 'client' ? 'command' : 'push';
      // Nothing says that a reply must come.
      this.#exchange = conversation.addRequest(createCommand(role, 'bytes', { expects: 'event' }));
    }
    const exchange = this.#exchange;
    if (side === 'client') {
      conversation.extendRequest(exchange);
      exchange.text = this.#describe(exchange.request);
      exchange.summary = exchange.text;
      return;
    }
    for (const earlier of this.#unanswered) {
      earlier.result = { summary: 'a reply that cannot be decoded' };
      earlier.reply ??= { start: conversation.assigned.server, end: conversation.assigned.server + 1 };
      conversation.changed.add(earlier);
    }
    this.#unanswered = [];
    const start = exchange.reply?.start ?? conversation.assigned.server;
    conversation.extendReply(exchange, {
      summary: this.#describe({ start, end: conversation.server.offset }),
    });
  }

  #describe({ start, end }: ByteRange): string {
    const text = decodeUtf8(this.#start);
    return (this.#showsText && isText(text) && toLine(text)) || formatCount(end - start, 'byte');
  }
}
