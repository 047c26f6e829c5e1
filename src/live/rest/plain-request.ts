/** The request headers that the fast path acts on. */
interface RequestHead {
  readonly contentLength: number | undefined;
  readonly authorization: string | undefined;
  readonly ifNoneMatch: string | undefined;
}

/** A parsed GET or PUT request for one key, simple enough for the fast path (`fast-path.ts`). */
export interface PlainRequest extends Pick<RequestHead, 'authorization' | 'ifNoneMatch'> {
  readonly method: 'GET' | 'PUT';
  /** The part of the path after `/kv/`, still percent-encoded. */
  readonly path: string;
  readonly query: string;
  readonly body: string;
  /** The size of the whole request on the wire. */
  readonly byteLength: number;
}

/** Requests with longer headers are left to node:http. */
const MAX_HEAD_BYTES = 4_096;
/** Requests with any other header are left to node:http. */
const PLAIN_HEADERS: ReadonlySet<string> = new Set([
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
const LINE_END = '\r\n';
const HEAD_END = '\r\n\r\n';
/**
 * Invalid UTF-8 decodes to this character. Valid text may contain it too, so node:http decides those cases.
 */
const REPLACEMENT_CHARACTER = '\ufffd';
const HTTP_VERSION_SUFFIX = ' HTTP/1.1';
/**
 * Matches the URL after `/kv/`, such as `user:7?level=one`: printable ASCII except space, `#`, `<` and `>`.
 */
const SIMPLE_TARGET = /^[!"$-;=?@-~]+$/;
/**
 * Matches a header such as `Host: 127.0.0.1`. Trailing tabs do not match: node:http rejects them after a
 * length.
 */
const HEADER_LINE = /^([a-z-]+):[ \t]*([ -~]*?) *$/i;

/**
 * A minimal HTTP/1.1 parser for the fast path, one per connection. It accepts only the most common request
 * shapes.
 */
export class PlainRequestReader {
  /** Caches the last parsed headers, because a client usually sends the same ones every time. */
  #lastHeadText = '';
  #lastHead: RequestHead | undefined;

  /**
   * Parses the first request in `bytes`. Returns undefined if it is incomplete or must be left to node:http.
   */
  read(bytes: Buffer): PlainRequest | undefined {
    const text = bytes.toString('latin1', 0, Math.min(bytes.length, MAX_HEAD_BYTES));
    const isPut = text.startsWith('PUT ');
    if ((!isPut && !text.startsWith('GET ')) || !text.startsWith(KEY_PATH_PREFIX, METHOD_LENGTH))
      return undefined;
    const lineEnd = text.indexOf(LINE_END);
    const headEnd = text.indexOf(HEAD_END, lineEnd);
    // The first condition covers both an incomplete head and a request without headers.
    if (headEnd <= lineEnd || !text.endsWith(HTTP_VERSION_SUFFIX, lineEnd)) return undefined;
    // Decode again instead of slicing `text`: a V8 slice would keep all of `text` alive while the key is
    // stored.
    const target = bytes.toString(
      'latin1',
      METHOD_LENGTH + KEY_PATH_PREFIX.length,
      lineEnd - HTTP_VERSION_SUFFIX.length,
    );
    if (!SIMPLE_TARGET.test(target)) return undefined;
    const head = this.#parseHead(text.slice(lineEnd + LINE_END.length, headEnd));
    if (head === undefined) return undefined;
    const { contentLength } = head;
    // A PUT must have a body, and a GET must not.
    if (isPut !== (contentLength !== undefined)) return undefined;
    const bodyStart = headEnd + HEAD_END.length;
    const totalLength = bodyStart + (contentLength ?? 0);
    if (totalLength > bytes.length) return undefined;
    const body = contentLength === undefined ? '' : bytes.toString('utf8', bodyStart, totalLength);
    if (body.includes(REPLACEMENT_CHARACTER)) return undefined;
    const queryIndex = target.indexOf('?');
    return {
      method: isPut ? 'PUT' : 'GET',
      path: queryIndex === -1 ? target : target.slice(0, queryIndex),
      query: queryIndex === -1 ? '' : target.slice(queryIndex + 1),
      authorization: head.authorization,
      ifNoneMatch: head.ifNoneMatch,
      body,
      byteLength: totalLength,
    };
  }

  #parseHead(headText: string): RequestHead | undefined {
    if (headText !== this.#lastHeadText) {
      this.#lastHeadText = headText;
      this.#lastHead = parseHead(headText);
    }
    return this.#lastHead;
  }
}

/** Parses the header lines. Returns undefined if any header is unknown, repeated or malformed. */
function parseHead(headText: string): RequestHead | undefined {
  const headers = new Map<string, string>();
  for (const line of headText.split(LINE_END)) {
    const [, rawName = '', value = ''] = HEADER_LINE.exec(line) ?? [];
    const name = rawName.toLowerCase();
    if (!PLAIN_HEADERS.has(name) || headers.has(name)) return undefined;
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
