/** The headers of a request that change the reply. */
interface RequestHead {
  readonly contentLength: number | undefined;
  readonly authorization: string | undefined;
  readonly ifNoneMatch: string | undefined;
}

/** A request for a key that the fast path can answer. */
export interface PlainRequest extends Pick<RequestHead, 'authorization' | 'ifNoneMatch'> {
  readonly method: 'GET' | 'PUT';
  /** After `/kv/`. */
  readonly path: string;
  readonly query: string;
  readonly text: string;
  /** Length of the whole request. */
  readonly bytes: number;
}

/** Requests with longer headers are left to node:http. */
const MAX_HEAD_BYTES = 4_096;
/** Requests with any other header are left to node:http. Only the last two headers change the reply. */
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
const KEY_PATH = '/kv/';
/** Length of `GET ` and `PUT `. */
const METHOD_LENGTH = 4;
const LINE_END = '\r\n';
const HEAD_END = '\r\n\r\n';
/** The character that replaces invalid UTF-8 when bytes are decoded. It may also be in the text itself. */
const REPLACEMENT = '\ufffd';
const VERSION = ' HTTP/1.1';
/** The path after `/kv/`, such as `user:7?level=one`, with characters that need no URL parser. */
const TARGET = /^[!"$-;=?@-~]+$/;
/** A header such as `Host: 127.0.0.1`. No tab may follow the value, since node:http refuses one after a length. */
const HEADER = /^([a-z-]+):[ \t]*([ -~]*?) *$/i;

/** Parses the simple requests of one connection. */
export class PlainRequestReader {
  /** A client usually sends the same headers each time, so they are parsed once. */
  #lastHeadText = '';
  #lastHead: RequestHead | undefined;

  /**
   * Parses the first request of the received bytes.
   * @returns undefined if it is incomplete, or has to be left to node:http
   */
  read(bytes: Buffer): PlainRequest | undefined {
    const start = bytes.toString('latin1', 0, Math.min(bytes.length, MAX_HEAD_BYTES));
    const isPut = start.startsWith('PUT ');
    if ((!isPut && !start.startsWith('GET ')) || !start.startsWith(KEY_PATH, METHOD_LENGTH)) return undefined;
    const lineEnd = start.indexOf(LINE_END);
    const headEnd = start.indexOf(HEAD_END, lineEnd);
    if (headEnd <= lineEnd || !start.endsWith(VERSION, lineEnd)) return undefined;
    // A substring of `start` would keep all of it in memory for as long as the key is stored.
    const target = bytes.toString('latin1', METHOD_LENGTH + KEY_PATH.length, lineEnd - VERSION.length);
    if (!TARGET.test(target)) return undefined;
    const head = this.#parseHead(start.slice(lineEnd + LINE_END.length, headEnd));
    if (head === undefined) return undefined;
    const { contentLength } = head;
    if (isPut !== (contentLength !== undefined)) return undefined;
    const bodyStart = headEnd + HEAD_END.length;
    const totalLength = bodyStart + (contentLength ?? 0);
    if (totalLength > bytes.length) return undefined;
    const text = contentLength === undefined ? '' : bytes.toString('utf8', bodyStart, totalLength);
    if (text.includes(REPLACEMENT)) return undefined;
    const queryIndex = target.indexOf('?');
    return {
      method: isPut ? 'PUT' : 'GET',
      path: queryIndex === -1 ? target : target.slice(0, queryIndex),
      query: queryIndex === -1 ? '' : target.slice(queryIndex + 1),
      authorization: head.authorization,
      ifNoneMatch: head.ifNoneMatch,
      text,
      bytes: totalLength,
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

function parseHead(headText: string): RequestHead | undefined {
  const values = new Map<string, string>();
  for (const line of headText.split(LINE_END)) {
    const [, typedName = '', value = ''] = HEADER.exec(line) ?? [];
    const name = typedName.toLowerCase();
    if (!PLAIN_HEADERS.has(name) || values.has(name)) return undefined;
    values.set(name, value);
  }
  const length = values.get('content-length');
  const isKeptAlive = (values.get('connection') ?? 'keep-alive').toLowerCase() === 'keep-alive';
  if (!isKeptAlive || !values.has('host') || (length !== undefined && !/^\d{1,8}$/.test(length)))
    return undefined;
  return {
    contentLength: length === undefined ? undefined : Number(length),
    authorization: values.get('authorization'),
    ifNoneMatch: values.get('if-none-match'),
  };
}
