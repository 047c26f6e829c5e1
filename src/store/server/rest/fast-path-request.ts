/** The request headers that the fast path acts on. */
interface KnownHeaders {
  readonly contentLength: number | undefined;
  readonly authorization: string | undefined;
  readonly ifNoneMatch: string | undefined;
}

/** A GET or PUT request for one key that the fast path (`fast-path.ts`) can answer without node:http. */
export interface FastPathRequest extends Pick<KnownHeaders, 'authorization' | 'ifNoneMatch'> {
  readonly method: 'GET' | 'PUT';
  /** The part of the path after `/kv/`, still percent-encoded. */
  readonly encodedKey: string;
  readonly query: string;
  readonly body: string;
  /** The size of the whole request on the wire. */
  readonly byteLength: number;
}

/** Requests with a longer head (request line and headers) are left to node:http. */
const MAX_HEAD_BYTES = 4_096;
/** Requests with any other header are left to node:http. */
const ALLOWED_HEADERS: ReadonlySet<string> = new Set([
  'host',
  'user-agent',
  'accept',
  'accept-encoding',
  'accept-language',
  'sec-fetch-mode',
  'content-type',
  'content-length',
  'connection',
  'authorization',
  'if-none-match',
]);
const KEY_PATH_PREFIX = '/kv/';
/** Length of `GET ` and `PUT `. */
const METHOD_LENGTH = 4;
const KEY_OFFSET = METHOD_LENGTH + KEY_PATH_PREFIX.length;
const LINE_END = '\r\n';
const HEAD_END = '\r\n\r\n';
/** Invalid UTF-8 decodes to this character. Valid text may contain it too, so node:http decides. */
const REPLACEMENT_CHARACTER = '\ufffd';
const HTTP_VERSION_SUFFIX = ' HTTP/1.1';
/** Matches the URL after `/kv/`, as `user:7?level=one`: printable ASCII except space, `#`, `<` and `>`. */
const ALLOWED_TARGET = /^[!"$-;=?@-~]+$/;
/** Matches `Host: 127.0.0.1`, but no trailing tabs, which node:http rejects in Content-Length. */
const HEADER_LINE = /^([a-z-]+):[ \t]*([ -~]*?) *$/i;

/** A minimal HTTP/1.1 parser for the fast path, one per connection. It accepts only common requests. */
export class FastPathRequestReader {
  /** Caches the last parsed headers, because a client usually sends the same ones every time. */
  #lastHeadersText = '';
  #lastHeaders: KnownHeaders | undefined;

  /** Parses the first request in `bytes`. Undefined if it is incomplete or must be left to node:http. */
  read(bytes: Buffer): FastPathRequest | undefined {
    const text = bytes.toString('latin1', 0, Math.min(bytes.length, MAX_HEAD_BYTES));
    const isPut = text.startsWith('PUT ');
    if ((!isPut && !text.startsWith('GET ')) || !text.startsWith(KEY_PATH_PREFIX, METHOD_LENGTH))
      return undefined;
    const lineEnd = text.indexOf(LINE_END);
    const headEnd = text.indexOf(HEAD_END, lineEnd);
    // The first condition covers both an incomplete head and a request without headers.
    if (headEnd <= lineEnd || !text.endsWith(HTTP_VERSION_SUFFIX, lineEnd)) return undefined;

    // Decode again: a slice of `text` would keep all of it alive for as long as the key is stored.
    const target = bytes.toString('latin1', KEY_OFFSET, lineEnd - HTTP_VERSION_SUFFIX.length);
    if (!ALLOWED_TARGET.test(target)) return undefined;
    const headers = this.#parseHeadersCached(text.slice(lineEnd + LINE_END.length, headEnd));
    if (headers === undefined) return undefined;

    // A PUT must have a body, and a GET must not.
    const { contentLength, authorization, ifNoneMatch } = headers;
    if (isPut !== (contentLength !== undefined)) return undefined;
    const bodyStart = headEnd + HEAD_END.length;
    const byteLength = bodyStart + (contentLength ?? 0);
    if (byteLength > bytes.length) return undefined;
    const body = contentLength === undefined ? '' : bytes.toString('utf8', bodyStart, byteLength);
    if (body.includes(REPLACEMENT_CHARACTER)) return undefined;

    const queryIndex = target.indexOf('?');
    const encodedKey = queryIndex === -1 ? target : target.slice(0, queryIndex);
    const query = queryIndex === -1 ? '' : target.slice(queryIndex + 1);
    return { method: isPut ? 'PUT' : 'GET', encodedKey, query, authorization, ifNoneMatch, body, byteLength };
  }

  #parseHeadersCached(headersText: string): KnownHeaders | undefined {
    if (headersText !== this.#lastHeadersText) {
      this.#lastHeadersText = headersText;
      this.#lastHeaders = parseHeaders(headersText);
    }
    return this.#lastHeaders;
  }
}

/** Parses the header lines. Returns undefined if any header is unknown, repeated or malformed. */
function parseHeaders(headersText: string): KnownHeaders | undefined {
  const headers = new Map<string, string>();
  for (const line of headersText.split(LINE_END)) {
    const [, rawName = '', value = ''] = HEADER_LINE.exec(line) ?? [];
    const name = rawName.toLowerCase();
    if (!ALLOWED_HEADERS.has(name) || headers.has(name)) return undefined;
    headers.set(name, value);
  }
  const lengthText = headers.get('content-length');
  const isKeepAlive = (headers.get('connection') ?? 'keep-alive').toLowerCase() === 'keep-alive';
  const isLengthValid = lengthText === undefined || /^\d{1,8}$/.test(lengthText);
  if (!isKeepAlive || !headers.has('host') || !isLengthValid) return undefined;
  return {
    contentLength: lengthText === undefined ? undefined : Number(lengthText),
    authorization: headers.get('authorization'),
    ifNoneMatch: headers.get('if-none-match'),
  };
}
