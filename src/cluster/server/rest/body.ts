import { isUtf8 } from 'node:buffer';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { brotliDecompress, gunzip, inflate } from 'node:zlib';
import { isDeeperThan } from '../../../base/lib/json.ts';
import { getErrorCode, getErrorMessage } from '../error-details.ts';
import { LIMITS } from '../limits.ts';
import { getHeapBytes } from '../runtime/heap-size.ts';
import { badRequest, Problem } from './problem.ts';
import { skipToken } from './stored-json.ts';

/** Allowance for the JSON around the value in a write's body. */
const ENVELOPE_BYTES = 1_024;
/** The levels around a value in the body of a transaction. */
const ENVELOPE_DEPTH = 3;
const MAX_ADMIN_BODY_BYTES = 4_096;
/** A parsed array, object or member takes up to about 32 bytes, and one body may take a quarter of the heap. */
const MAX_PARTS = Math.floor(getHeapBytes() / 4 / 32);

/** The size limit of a body, and the detail of the 413 response beyond it. */
interface BodyLimit {
  readonly maxBytes: number;
  readonly detail: string;
}

const ADMIN_BODY_LIMIT: BodyLimit = {
  maxBytes: MAX_ADMIN_BODY_BYTES,
  detail: `the body is larger than ${MAX_ADMIN_BODY_BYTES} bytes`,
};

/** Source: RFC 9112, §6.3. */
export function hasBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length']) > 0;
}

/** Waits for the end of a body, which then reads as empty. Throws `Problem` if the connection closes first. */
export async function skipBody(request: IncomingMessage): Promise<void> {
  await once(request.resume(), 'end').catch(() => Promise.reject(createIncompleteProblem()));
}

/** Throws `Problem` for a body that may hold a condition. Some HTTP libraries send `{}` or `null` by themselves. */
export async function refuseBodyOfDelete(request: IncomingMessage): Promise<void> {
  if (!/^(\{\s*\}|null|"")?$/.test((await readBody(request, ADMIN_BODY_LIMIT)).trim()))
    throw badRequest(
      'this DELETE takes no body; nothing was changed: leave it out. A condition for one key goes into the header If-Match',
    );
}

/** Returns one field of the JSON body of an admin request. Throws `Problem` if the body is not JSON. */
export async function readBodyField(request: IncomingMessage, name: string): Promise<unknown> {
  const body = parseJson(await readBody(request, ADMIN_BODY_LIMIT));
  return typeof body === 'object' && body !== null ? Reflect.get(body, name) : undefined;
}

/** Reads the body of a write as text. Throws `Problem` if it is too large for a value of `maxValueBytes`. */
export function readValueBody(request: IncomingMessage, maxValueBytes: number): Promise<string> {
  return readBody(request, {
    maxBytes: maxValueBytes + ENVELOPE_BYTES,
    detail: `the body is too large for a value of at most ${maxValueBytes} bytes; --max-value-bytes allows more`,
  });
}

/** Reads a body as text, decompressed if needed. Throws `Problem` if it is too large or not UTF-8. */
export async function readBody(request: IncomingMessage, limit: BodyLimit): Promise<string> {
  const encoding = request.headers['content-encoding']?.trim().toLowerCase() ?? 'identity';
  const encodedBody = await readBytes(request, limit);
  const body = encoding === 'identity' ? encodedBody : await decompress(encodedBody, encoding, limit);
  if (isUtf8(body)) return body.toString();
  throw badRequest('the body is not valid UTF-8');
}

const DECOMPRESSORS: ReadonlyMap<string, typeof gunzip> = new Map([
  ['gzip', gunzip],
  ['x-gzip', gunzip],
  ['deflate', inflate],
  ['br', brotliDecompress],
]);

/** Throws `Problem` if the encoding is unknown, the data is invalid, or the result exceeds the limit. */
function decompress(body: Buffer, encoding: string, limit: BodyLimit): Promise<Buffer> {
  const decompressor = DECOMPRESSORS.get(encoding);
  const allowed = 'gzip, deflate, br';
  if (decompressor === undefined)
    throw new Problem(415, 'Unknown encoding', `the body is encoded as ${encoding}; allowed: ${allowed}`, [
      'accept-encoding',
      allowed,
    ]);
  return new Promise((resolve, reject) => {
    decompressor(body, { maxOutputLength: limit.maxBytes }, (error, decompressed) => {
      if (error === null) resolve(decompressed);
      else if (getErrorCode(error) === 'ERR_BUFFER_TOO_LARGE') reject(createTooLargeProblem(limit));
      else reject(badRequest(`the body is not valid ${encoding}`));
    });
  });
}

function createTooLargeProblem({ detail }: BodyLimit): Problem {
  return new Problem(413, 'Too large', detail);
}

function createIncompleteProblem(): Problem {
  return badRequest('the body is incomplete');
}

function readBytes(request: IncomingMessage, limit: BodyLimit): Promise<Buffer> {
  if (request.readableEnded) return Promise.resolve(Buffer.alloc(0));
  if (Number(request.headers['content-length']) > limit.maxBytes)
    return Promise.reject(createTooLargeProblem(limit));
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let totalBytes = 0;
    request.on('data', (chunk: Buffer) => {
      totalBytes += chunk.length;
      // Keep reading, but discard the rest: destroying the request would lose the 413 response.
      if (totalBytes > limit.maxBytes) reject(createTooLargeProblem(limit));
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks)));
    request.on('error', () => reject(createIncompleteProblem()));
  });
}

/** Parses a request body as JSON. Throws a 400 `Problem` with the parser's message on a syntax error. */
export function parseJson(text: string): unknown {
  // Parsing and serializing a megabyte of brackets could exhaust a small heap.
  checkDepth(text, ENVELOPE_DEPTH);
  checkWidth(text);
  try {
    return JSON.parse(text);
  } catch (error) {
    throw badRequest(`the body is not valid JSON: ${getErrorMessage(error)}`);
  }
}

/** Throws a 413 `Problem` if the heap may be too small for the parsed text, as with a high `--max-value-bytes`. */
function checkWidth(json: string): void {
  if (json.length <= MAX_PARTS) return;
  for (let index = 0, count = 0; index < json.length; index = skipToken(json, index))
    if ('[{,'.includes(json.charAt(index)) && ++count > MAX_PARTS)
      throw new Problem(
        413,
        'Too large',
        `the value has more than ${MAX_PARTS} arrays, objects and members, too many for the heap of this node: write it as a text`,
      );
}

/** Throws a 400 `Problem` if a value has too many levels. */
export function checkDepth(json: string, envelopeDepth = 0): void {
  if (isDeeperThan(json, LIMITS.valueDepth + envelopeDepth))
    throw badRequest(
      `the value is nested too deeply: it may have ${LIMITS.valueDepth} levels; write it as a text`,
    );
}
