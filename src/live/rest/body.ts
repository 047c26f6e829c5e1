import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { brotliDecompress, gunzip, inflate } from 'node:zlib';
import { badRequest, Problem } from './problem.ts';

/** Room in the body of a write for everything but its value. */
export const ENVELOPE_BYTES = 1_024;
/** Maximum size of the bodies of operators' requests. */
const MAX_COMMAND_BYTES = 4_096;

/** Reads a field of the small JSON object that an operator has sent. @throws Problem if the body is no JSON */
export async function readBodyField(request: IncomingMessage, name: string): Promise<unknown> {
  const body = parseJson(await readBody(request, MAX_COMMAND_BYTES));
  return typeof body === 'object' && body !== null ? Reflect.get(body, name) : undefined;
}

/** Reads the body as text. @throws Problem if it is larger than `maxBytes`, or not valid UTF-8 */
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

/** @throws Problem if the text is longer than `maxBytes`, or the encoding is unknown */
function decompress(body: Buffer, encoding: string, maxBytes: number): Promise<Buffer> {
  const decompressor = DECOMPRESSORS.get(encoding);
  const allowed = 'gzip, deflate, br';
  if (decompressor === undefined)
    throw new Problem(415, 'Unknown encoding', `the body is encoded as ${encoding}; allowed: ${allowed}`, [
      'accept-encoding',
      allowed,
    ]);
  return new Promise((resolve, reject) => {
    decompressor(body, { maxOutputLength: maxBytes }, (error, text) => {
      if (error === null) resolve(text);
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
    const parts: Buffer[] = [];
    let size = 0;
    request.on('data', (part: Buffer) => {
      size += part.length;
      if (size > maxBytes) reject(createTooLargeProblem(maxBytes));
      else parts.push(part);
    });
    request.on('end', () => resolve(parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts)));
    request.on('error', () => reject(badRequest('the body is incomplete')));
  });
}

/** @throws Problem with the position of the error */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const why = error instanceof Error ? error.message : '';
    throw badRequest(`the body is not valid JSON: ${why}`);
  }
}
