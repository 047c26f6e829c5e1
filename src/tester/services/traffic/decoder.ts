import { type Parsing, UndecodableError } from './bytes.ts';
import { Conversation, type ProtocolParser } from './conversation.ts';
import type { Exchange, Side, WireProtocol } from './exchange.ts';
import { FASTCGI } from './fastcgi.ts';
import { FILES } from './files.ts';
import { HTTP } from './http.ts';
import { MONGODB } from './mongodb.ts';
import { MYSQL } from './mysql.ts';
import { POSTGRES } from './postgres.ts';
import { REDIS } from './redis.ts';
import { SMTP } from './smtp.ts';
import { UnknownTraffic } from './unknown.ts';

const PARSERS: readonly ProtocolParser[] = [FILES, HTTP, REDIS, POSTGRES, FASTCGI, MONGODB, SMTP, MYSQL];
const MIN_TO_FORGET = 64;

/**
 * Decodes one TCP connection while it goes on. It recognizes the protocol by the first bytes, on any port.
 * No input makes it throw, and the exchanges do not depend on where the bytes were split.
 */
export class ConnectionDecoder {
  readonly #conversation: Conversation;
  #readers: Readonly<Record<Side, Parsing>> | undefined;
  #unknown: UnknownTraffic | undefined;
  #protocol: WireProtocol = 'unknown';
  #forgetAt = MIN_TO_FORGET;

  /** @param name unique among connections; the names of transactions begin with it */
  constructor(name: string) {
    this.#conversation = new Conversation(name);
  }

  /** The protocol with which the connection began. */
  get protocol(): WireProtocol {
    return this.#protocol;
  }

  /** In the order of their requests. */
  get exchanges(): readonly Exchange[] {
    return this.#conversation.exchanges;
  }

  /**
   * Takes the next bytes that a side has written.
   * @returns the exchanges that these bytes began or continued. Their `request` and `reply` say where
   */
  write(side: Side, bytes: string): readonly Exchange[] {
    const conversation = this.#conversation;
    conversation.changed.clear();
    if (bytes === '') return [];
    const otherSide = side === 'client' ? 'server' : 'client';
    // No known protocol answers before its first message can be recognized.
    if (this.#isUndecided && conversation[otherSide].unread !== '') this.#giveUp(otherSide);
    conversation[side].add(bytes);
    if (this.#isUndecided) this.#recognize(side);
    if (this.#unknown === undefined) this.#read(side);
    else this.#unknown.read(side);
    return [...conversation.changed];
  }

  /** Lets go of finished exchanges, so that a long connection takes no more memory than a short one. */
  forgetFinished(): void {
    const { exchanges } = this.#conversation;
    if (exchanges.length < this.#forgetAt) return;
    const lastCommand = exchanges.findLast(({ role }) => role !== 'push');
    const kept = exchanges.filter(
      (exchange) => exchange === lastCommand || (!exchange.result && exchange.expects !== 'nothing'),
    );
    exchanges.length = 0;
    for (const exchange of kept) exchanges.push(exchange);
    this.#forgetAt = MIN_TO_FORGET + 2 * kept.length;
  }

  /** Shows a first message that is too short to be recognized, and all that follows, as bytes. */
  end(): void {
    if (this.#isUndecided) this.#giveUp('client');
  }

  get #isUndecided(): boolean {
    return this.#readers === undefined && this.#unknown === undefined;
  }

  #recognize(side: Side): void {
    const conversation = this.#conversation;
    for (const parser of PARSERS) {
      const isMatch = parser.firstSide === side && parser.recognize(conversation[side].unread);
      if (isMatch === false) continue;
      if (isMatch === undefined) return;
      this.#protocol = parser.name;
      conversation.protocol = parser.name;
      this.#readers = parser.start(conversation);
      return;
    }
    this.#giveUp(side);
  }

  #read(side: Side): void {
    try {
      if (this.#readers?.[side].next().done !== true) return;
    } catch (error) {
      if (!(error instanceof UndecodableError)) throw error;
    }
    this.#giveUp(side);
  }

  #giveUp(side: Side): void {
    this.#unknown = new UnknownTraffic(this.#conversation);
    this.#unknown.read(side);
    this.#unknown.read(side === 'client' ? 'server' : 'client');
  }
}
