import type { StreamFilter } from '../../kernel/stream-filter.ts';

/** An extension that the server names in its reply to EHLO. */
const EXTENSION = '250-8BITMIME\r\n';

/** Answers SMTP's STARTTLS in the server's place (RFC 3207), and then lets a new filter see the handshake. */
export class StartTlsFilter implements StreamFilter {
  readonly #createFilter: () => StreamFilter;
  #filter: StreamFilter;
  #isOffered: boolean;

  /** @param isOffered whether clients are told of it. Most then use it, and must trust the certificate */
  constructor(createFilter: () => StreamFilter, isOffered: boolean) {
    this.#createFilter = createFilter;
    this.#filter = createFilter();
    this.#isOffered = isOffered;
  }

  write(bytes: string): ReturnType<StreamFilter['write']> {
    if (!/^STARTTLS\r\n$/i.test(bytes)) return this.#filter.write(bytes);
    this.#filter = this.#createFilter();
    this.#isOffered = false;
    return { sent: '', reply: '220 Ready to start TLS\r\n' };
  }

  read(bytes: string): string {
    return this.#filter.read(
      this.#isOffered ? bytes.replace(EXTENSION, `250-STARTTLS\r\n${EXTENSION}`) : bytes,
    );
  }

  end(): string {
    return this.#filter.end();
  }
}
