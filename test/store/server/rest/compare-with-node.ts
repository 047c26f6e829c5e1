import { createServer, type IncomingMessage } from 'node:http';
import { Duplex } from 'node:stream';
import { Dice, openStream } from '../../../../src/base/lib/random.ts';
import {
  type FastPathRequest,
  FastPathRequestReader,
} from '../../../../src/store/server/rest/fast-path-request.ts';

/** Parts of a request: what most clients send, and what few clients, proxies and attackers do. */
interface Parts {
  readonly usual: readonly string[];
  readonly odd: readonly string[];
}

const METHODS: Parts = { usual: ['GET', 'PUT'], odd: ['get', 'POST', 'PUT\t', ''] };
const TARGETS: Parts = {
  usual: ['/kv/k', '/kv/a%20b?level=one', '/kv/a/b?', '/kv/k?a=b&a=c', '/kv/k?a?b', '/kv/@;='],
  odd: ['/kv/', '/kv/k#l', '/kv/é', '//kv/k', 'http://x/kv/k'],
};
const VERSIONS: Parts = { usual: [' HTTP/1.1'], odd: [' HTTP/1.0', ' HTTP/1.1 ', '  HTTP/1.1'] };
const HOSTS: Parts = {
  usual: ['host: x', 'Host:x', 'host: x ', 'HOST:\tx'],
  odd: ['host : x', 'host', ' host: x'],
};
const HEADERS: Parts = {
  usual: [
    ...['user-agent: curl/8', 'accept: */*', 'accept-encoding: gzip, br', 'content-type: application/json'],
    ...[
      'authorization: Bearer t',
      'Authorization:  Basic eDp5 ',
      'if-none-match: "a"',
      'if-none-match: W/"a", "b"',
    ],
    ...['connection: keep-alive', 'accept-language:', 'sec-fetch-mode: cors'],
  ],
  odd: [
    ...[
      'connection: close',
      'content-length: 3',
      'content-length: +3',
      'transfer-encoding: chunked',
      'host: y',
    ],
    ...['x-other: 1', 'expect: 100-continue', ': x', 'accept: \u00e9', 'accept: \u0000', 'upgrade: h2c'],
  ],
};
const LINE_ENDS: Parts = { usual: ['\r\n'], odd: ['\n', '\r', '\r\n '] };
const BODIES = [
  '',
  '{"value":1}',
  '{"value":"é"}',
  '1\r\n\r\n',
  'GET /kv/k HTTP/1.1\r\nhost: x\r\n\r\n',
  '\u00ff',
];

/**
 * Parses seeded requests with the reader of the fast path, and each that it takes with node:http, too.
 * @returns how many it took, and the first that node:http understands in another way
 */
export async function compareWithNode(
  seed: number,
  count: number,
): Promise<{ readonly taken: number; readonly different: string | undefined }> {
  const stream = openStream(seed, 'http requests');
  const node = new NodeReader();
  let taken = 0;
  for (let number = 0; number < count; number += 1) {
    const bytes = drawRequest(new Dice(stream, number));
    const plain = new FastPathRequestReader().read(bytes);
    if (plain === undefined) continue;
    taken += 1;
    const understood = await node.read(bytes.subarray(0, plain.byteLength));
    if (understood !== formatRequest(plain))
      return {
        taken,
        different: `${JSON.stringify(bytes.toString('latin1'))}: ${formatRequest(plain)}, not ${understood}`,
      };
  }
  return { taken, different: undefined };
}

function drawRequest(dice: Dice): Buffer {
  const pick = ({ usual, odd }: Parts): string => dice.pick(dice.below(24) === 0 ? odd : usual);
  const body = Buffer.from(dice.pick(BODIES), dice.below(8) === 0 ? 'latin1' : 'utf8');
  const method = pick(METHODS);
  const lines = [`${method} ${pick(TARGETS)}${pick(VERSIONS)}`, pick(HOSTS)];
  const hasBody = method === 'PUT' && dice.below(24) > 0;
  if (hasBody) lines.push(`content-length: ${body.length}`);
  for (let more = dice.below(4); more > 0; more -= 1) lines.push(pick(HEADERS));
  const end = pick(LINE_ENDS);
  const bytes = Buffer.concat([Buffer.from(`${lines.join(end)}${end}${end}`, 'latin1'), body]);
  // Now and then a damaged byte.
  if (dice.below(4) === 0) bytes[dice.below(bytes.length)] = dice.below(256);
  return bytes;
}

function formatRequest({
  method,
  encodedKey,
  query,
  body,
  authorization,
  ifNoneMatch,
}: Omit<FastPathRequest, 'byteLength'>) {
  return JSON.stringify([method, encodedKey, query, body, authorization, ifNoneMatch]);
}

/** The parser of node:http, on a connection that stays open from request to request. */
class NodeReader {
  readonly #server = createServer();
  #connection: Duplex | undefined;
  #done: (understood: string) => void = () => {};

  constructor() {
    this.#server.on('clientError', (error) => this.#done(`${error}`));
    this.#server.on('request', (request, response) => {
      const parts: Buffer[] = [];
      request.on('data', (part: Buffer) => parts.push(part));
      request.on('end', () => {
        response.end();
        this.#done(formatIncoming(request, Buffer.concat(parts)));
      });
    });
  }

  /** What node:http makes of the request, if these bytes are one and no more. */
  async read(bytes: Buffer): Promise<string> {
    this.#connection ??= this.#connect();
    const connection = this.#connection;
    const read = new Promise<string>((resolve) => {
      this.#done = resolve;
    });
    connection.push(bytes);
    const understood = await read;
    if (connection.destroyed || connection.writableEnded) this.#connection = undefined;
    return understood;
  }

  #connect(): Duplex {
    const connection = new Duplex({ read: () => {}, write: (_part, _encoding, done) => done() });
    this.#server.emit('connection', connection);
    return connection;
  }
}

function formatIncoming({ method = '', url = '', headers }: IncomingMessage, body: Buffer): string {
  const [path = '', ...query] = url.split('?');
  return formatRequest({
    method: method as 'GET',
    encodedKey: path.replace('/kv/', ''),
    query: query.join('?'),
    body: `${body}`,
    authorization: headers.authorization,
    ifNoneMatch: headers['if-none-match'],
  });
}
