import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { brotliDecompress, gunzip, inflate } from 'node:zlib';
import { badRequest, Problem } from './problem.ts';

/** Allowance for the JSON around the value in a write's body. */
export const ENVELOPE_BYTES = 1_024;
/** Body size limit for admin requests. */
const MAX_COMMAND_BYTES = 4_096;

/**
 * Reads the JSON body of an admin request and returns one field of it. Throws `Problem` if the body is not
 * JSON.
 */
export async function readBodyField(request: IncomingMessage, name: string): Promise<unknown> {
  const body = parseJson(await readBody(request, MAX_COMMAND_BYTES));
  return typeof body === 'object' && body !== null ? Reflect.get(body, name) : undefined;
}

/**
 * Reads a request body as text, decompressing it if needed. Throws `Problem` if it exceeds `maxBytes` or is
 * not UTF-8.
 */
export async function readBody(request: IncomingMessage, maxBytes: number): Promise<string> {
  const encoding = request.headers['content-encoding']?.trim().toLowerCase() ?? 'identity';
  const encodedBody = await readBytes(request, maxBytes);
  const body = encoding === 'identity' ? encodedBody : await decompress(encodedBody, encoding, maxBytes);
  if (isUtf8(body)) return body.toString();
  throw badRequest('the body is not valid UTF-8');
}

const DECOMPRESSORS: ReadonlyMap<string, typeof gunzip> = new Map([
  ['gzip', gunzip],
  ['x-gzip', gunzip],
  ['deflate', inflate],
  ['br', brotliDecompress],
]);

/** Throws `Problem` if the encoding is unknown, the data is invalid, or the result exceeds `maxBytes`. */
function decompress(body: Buffer, encoding: string, maxBytes: number): Promise<Buffer> {
  const decompressor = DECOMPRESSORS.get(encoding);
  const allowed = 'gzip, deflate, br';
  if (decompressor === undefined)
    throw new Problem(415, 'Unknown encoding', `the body is encoded as ${encoding}; allowed: ${allowed}`, [
      'accept-encoding',
      allowed,
    ]);
  return new Promise((resolve, reject) => {
    decompressor(body, { maxOutputLength: maxBytes }, (error, decompressed) => {
      if (error === null) resolve(decompressed);
      else if ('code' in error && error.code === 'ERR_BUFFER_TOO_LARGE')
        reject(createTooLargeProblem(maxBytes));
      else reject(badRequest(`the body is not valid ${encoding}`));
    });
  });
}

function createTooLargeProblem(maxBytes: number): Problem {
  return new Problem(
    413,
    'Too large',
    `the body is larger than ${maxBytes} bytes; --max-value-bytes allows more`,
  );
}

function readBytes(request: IncomingMessage, maxBytes: number): Promise<Buffer> {
  if (Number(request.headers['content-length']) > maxBytes)
    return Promise.reject(createTooLargeProblem(maxBytes));
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let totalBytes = 0;
    request.on('data', (chunk: Buffer) => {
      totalBytes += chunk.length;
      if (totalBytes > maxBytes) reject(createTooLargeProblem(maxBytes));
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks)));
    request.on('error', () => reject(badRequest('the body is incomplete')));
  });
}

/** Parses a request body as JSON. Throws a 400 `Problem` with the parser's message on a syntax error. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const reason = error instanceof Error ? error.message : '';
    throw badRequest(`the body is not valid JSON: ${reason}`);
  }
}
