import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { brotliDecompressSync, gunzipSync, inflateSync } from 'node:zlib';
import type { ServiceProcess } from '../process/service-process.ts';

/** A request, as Node's `fetch` passes it to its dispatcher. Source: undici, docs/api/Dispatcher.md. */
interface DispatchOptions {
  readonly origin: string | URL;
  readonly path: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Uint8Array> | string | null;
}

interface DispatchHandler {
  onConnect(abort: (reason?: Error) => void): void;
  /** @returns false to pause the response until `resume` is called */
  onHeaders(status: number, headers: readonly Buffer[], resume: () => void, text: string): boolean;
  onData(chunk: Buffer): boolean;
  onComplete(trailers: readonly Buffer[]): void;
  onError(error: Error): void;
}

type RequestFunction = (url: URL, options: RequestOptions) => ClientRequest;

/** Decompressors by content encoding. Node's `fetch` would decompress in real threads. */
export const DECOMPRESSORS: Readonly<Record<string, (bytes: Buffer) => Buffer>> = {
  br: brotliDecompressSync,
  deflate: inflateSync,
  gzip: gunzipSync,
};

/**
 * Matches the multipart boundary that `fetch` generates. It comes from real randomness, so it must be
 * replaced.
 */
export const FORM_BOUNDARY = /----formdata-undici-\d+/g;

/**
 * Creates `fetch` for a simulated process: Node's own, with a dispatcher that sends over the simulated
 * network.
 */
export function createFetch(
  process: ServiceProcess,
  http: RequestFunction,
  https: RequestFunction,
): typeof fetch {
  const dispatch = (options: DispatchOptions, handler: DispatchHandler): boolean => {
    const url = new URL(options.path, options.origin);
    const boundary = `----formdata-undici-0${process.node.random(1 << 20)}`;
    const replaceBoundary = (text: string): string => text.replace(FORM_BOUNDARY, boundary);
    // Replacing the boundary of a form changes the length of its body, so the header is dropped for forms.
    const { 'content-length': _, ...headers } = options.headers;
    const isForm = options.headers['content-type']?.match(FORM_BOUNDARY) != null;
    const request = (url.protocol === 'https:' ? https : http)(url, {
      method: options.method,
      headers: isForm
        ? { ...headers, 'content-type': replaceBoundary(headers['content-type'] ?? '') }
        : { ...options.headers },
    });
    let isFinished = false;
    const fail = (error: Error): void => {
      if (isFinished) return;
      isFinished = true;
      request.destroy();
      handler.onError(error);
    };
    handler.onConnect((reason) => fail(reason ?? new Error('aborted')));
    request.on('error', fail);
    request.on('response', (response) => {
      response.on('error', fail);
      forwardResponse(response, handler, () => {
        isFinished = true;
      });
    });
    const convertChunk = (chunk: Uint8Array): Buffer =>
      isForm
        ? Buffer.from(replaceBoundary(Buffer.from(chunk).toString('latin1')), 'latin1')
        : Buffer.from(chunk);
    writeBody(request, options.body, convertChunk).catch(fail);
    // Tells undici that the dispatcher can take more requests.
    return true;
  };
  // `dispatcher` is undici's extension of the standard options.
  return (input, init) => fetch(input, { ...init, dispatcher: { dispatch } } as object);
}

async function writeBody(
  request: ClientRequest,
  body: DispatchOptions['body'],
  convertChunk: (chunk: Uint8Array) => Buffer,
): Promise<void> {
  if (typeof body === 'string') request.write(body);
  else if (body !== null) for await (const chunk of body) request.write(convertChunk(chunk));
  request.end();
}

/** Passes a response to undici's handler. A compressed body is buffered, and passed on decompressed. */
function forwardResponse(response: IncomingMessage, handler: DispatchHandler, onEnd: () => void): void {
  const decompress = DECOMPRESSORS[response.headers['content-encoding'] ?? ''];
  // `rawHeaders` alternates names and values. Drop the headers that describe the compressed body.
  const rawHeaders = response.rawHeaders.flatMap((name, index, all) =>
    index % 2 === 1 || (decompress !== undefined && /^content-(encoding|length)$/i.test(name))
      ? []
      : [Buffer.from(name), Buffer.from(all[index + 1] ?? '', 'latin1')],
  );
  const { statusCode = 0, statusMessage = '' } = response;
  handler.onHeaders(statusCode, rawHeaders, () => response.resume(), statusMessage);
  const chunks: Buffer[] = [];
  response.on('data', (chunk: Buffer) => {
    if (decompress !== undefined) chunks.push(chunk);
    else if (!handler.onData(chunk)) response.pause();
  });
  response.on('end', () => {
    onEnd();
    if (decompress !== undefined && chunks.length > 0) handler.onData(decompress(Buffer.concat(chunks)));
    handler.onComplete([]);
  });
}
