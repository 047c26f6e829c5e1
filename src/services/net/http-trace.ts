import { formatRequestLine, MAX_PATH_LENGTH } from '../http/http-operation.ts';
import type { ServiceProcess } from '../process/service-process.ts';

const REQUEST = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (\/\S*)/;
const RESPONSE = /^HTTP\/1\.[01] ([1-5]\d\d)/;

/**
 * Records the HTTP requests of a client and their results in the trace. It reads the bytes of the connection,
 * so it works for every HTTP library.
 */
export class HttpTrace {
  readonly #process: ServiceProcess;
  readonly #host: string;
  readonly #pendingRequests: string[] = [];

  constructor(process: ServiceProcess, host: number) {
    this.#process = process;
    this.#host = process.names[host - 1] ?? '';
  }

  recordSent(bytes: Buffer): void {
    const [, method, path = ''] = REQUEST.exec(bytes.toString('latin1', 0, 2 * MAX_PATH_LENGTH)) ?? [];
    if (method === undefined) return;
    const line = formatRequestLine(method, path);
    this.#pendingRequests.push(line);
    this.#process.note(`asks ${this.#host}: ${line}`);
  }

  recordReceived(bytes: Buffer): void {
    // `HTTP/1.1 200` has 12 characters.
    const [, status] = RESPONSE.exec(bytes.toString('latin1', 0, 12)) ?? [];
    const line = status === undefined ? undefined : this.#pendingRequests.shift();
    if (line !== undefined) this.#process.note(`asked ${this.#host}: ${line} → ${status}`);
  }

  /** @param error why the connection was closed; null if it was closed normally */
  recordClosed(error: (Error & { readonly code?: string }) | null): void {
    for (const line of this.#pendingRequests.splice(0))
      this.#process.note(`asked ${this.#host}: ${line} → ${error?.code ?? 'no answer'}`);
  }
}
