/**
 * Ends a client's TLS on the client's own host, as a local proxy would. The network and the server see the
 * connection of a client that never asked for TLS.
 */

import type { DatabaseName } from '../../../plan/services.ts';
import type { StreamFilter } from '../../kernel/stream-filter.ts';
import { MysqlNegotiation, type Negotiation, NO_NEGOTIATION, POSTGRES_NEGOTIATION } from './negotiation.ts';
import { HANDSHAKE_FAILURE, TlsSession } from './session.ts';

const EMPTY = Buffer.alloc(0);
/** A handshake record of TLS, and the first bytes of its version. No first message of a database client starts so. */
const TLS_START = Buffer.of(22, 3);

export interface TlsFilterOptions {
  readonly use: DatabaseName | undefined;
  readonly getCertificate: () => Buffer;
  /** Is told why a client's handshake has failed. */
  readonly onFailure: (reason: string) => void;
}

export class TlsFilter implements StreamFilter {
  readonly #options: TlsFilterOptions;
  readonly #negotiation: Negotiation;
  /** The client's first bytes, until they show whether it uses TLS. */
  #undecided: Buffer | undefined = EMPTY;
  #session: TlsSession | undefined;
  #hasFailed = false;

  constructor(options: TlsFilterOptions) {
    this.#options = options;
    const { use } = options;
    this.#negotiation =
      use === 'mysql' ? new MysqlNegotiation() : use === 'postgres' ? POSTGRES_NEGOTIATION : NO_NEGOTIATION;
  }

  write(text: string): { readonly sent: string; readonly reply: string } {
    if (this.#isPlain) return { sent: text, reply: '' };
    const replies: Buffer[] = [];
    const data = this.#decrypt(this.#decide(Buffer.from(text, 'latin1'), replies), replies);
    return { sent: toText(this.#negotiation.toServer(data)), reply: toText(Buffer.concat(replies)) };
  }

  read(text: string): string {
    if (this.#isPlain) return text;
    const data = this.#negotiation.toClient(Buffer.from(text, 'latin1'));
    return toText(this.#session?.send(data) ?? data);
  }

  end(): string {
    return toText(this.#session?.end() ?? EMPTY);
  }

  get #isPlain(): boolean {
    return this.#undecided === undefined && this.#session === undefined && !this.#negotiation.isRewriting;
  }

  /**
   * Answers requests for TLS, and starts a session if a handshake follows. None does from a `file` service, whose
   * `tls` module encrypts nothing. Returns the bytes that come after those requests.
   */
  #decide(bytes: Buffer, replies: Buffer[]): Buffer {
    if (this.#undecided === undefined) return bytes;
    let start = Buffer.concat([this.#undecided, bytes]);
    for (;;) {
      const request = this.#negotiation.takeRequest(start);
      this.#undecided = start;
      if (request === 'incomplete' || start.length < TLS_START.length + 1) return EMPTY;
      if (request === undefined) break;
      replies.push(Buffer.from(request.reply));
      start = start.subarray(request.length);
    }
    this.#undecided = undefined;
    // The third byte is 1 to 3. A packet of MySQL with a length of 790 has 0 there.
    if (start.subarray(0, 2).equals(TLS_START) && start[2] !== 0)
      this.#session = new TlsSession(this.#options.getCertificate());
    return start;
  }

  #decrypt(bytes: Buffer, replies: Buffer[]): Buffer {
    const session = this.#session;
    if (session === undefined) return bytes;
    if (this.#hasFailed) return EMPTY;
    try {
      const { data, reply } = session.receive(bytes);
      replies.push(reply);
      if (session.isCertificateRefused)
        this.#fail('it does not trust the certificate; let it trust $SSL_CERT_FILE');
      return data;
    } catch (error) {
      replies.push(HANDSHAKE_FAILURE);
      this.#fail(error instanceof RangeError ? 'its handshake is malformed' : (error as Error).message);
      return EMPTY;
    }
  }

  #fail(reason: string): void {
    this.#hasFailed = true;
    this.#options.onFailure(reason);
  }
}

function toText(bytes: Buffer): string {
  return bytes.toString('latin1');
}
