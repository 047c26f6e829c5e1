import { formatRequestLine } from '../http/http-operation.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { type BodyKind, HttpFraming } from './http-framing.ts';

const REQUEST_LINE = /^([A-Z-]+) (\S+) HTTP\/1\.[01]$/;
const STATUS_LINE = /^HTTP\/1\.[01] ([1-5]\d\d)/;
const TRACED_REQUEST = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) \//;

/**
 * Logs the HTTP requests on a client socket, and their outcomes, to the simulation's trace. It reads the raw
 * bytes, so it works with any HTTP library.
 */
export class HttpTrace {
  readonly sent = new HttpFraming((line) => this.#handleRequest(line));
  readonly received = new HttpFraming((line) => this.#handleResponse(line));
  readonly #process: ServiceProcess;
  readonly #serverName: string;
  readonly #pendingRequests: string[] = [];

  constructor(process: ServiceProcess, host: number) {
    this.#process = process;
    this.#serverName = process.kernel.names.getName(host);
  }

  /** Logs all unanswered requests as failed. `error` is null if the socket closed normally. */
  recordClosed(error: (Error & { readonly code?: string }) | null): void {
    for (const request of this.#pendingRequests.splice(0))
      this.#noteOutcome(request, error?.code ?? 'no answer');
  }

  #handleRequest(line: string): BodyKind {
    const [, method, path = ''] = REQUEST_LINE.exec(line) ?? [];
    if (method === undefined) return 'not-http';
    const request = formatRequestLine(method, path);
    this.#pendingRequests.push(request);
    if (TRACED_REQUEST.test(request)) this.#process.note(`asks ${this.#serverName}: ${request}`);
    return 'if-declared';
  }

  /** Source: RFC 9112, 6.3. */
  #handleResponse(line: string): BodyKind {
    const [, status] = STATUS_LINE.exec(line) ?? [];
    if (status === undefined) return 'not-http';
    // An interim response is followed by the final one.
    if (status.startsWith('1') && status !== '101') return 'none';
    const request = this.#pendingRequests.shift() ?? '';
    this.#noteOutcome(request, status);
    if (status === '101') return 'not-http';
    return status === '204' || status === '304' || /^(HEAD|CONNECT) /.test(request) ? 'none' : 'always';
  }

  #noteOutcome(request: string, outcome: string): void {
    if (TRACED_REQUEST.test(request))
      this.#process.note(`asked ${this.#serverName}: ${request} → ${outcome}`);
  }
}
