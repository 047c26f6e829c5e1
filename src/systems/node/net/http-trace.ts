import { formatRequestLine, MAX_PATH_LENGTH } from '../http/http-operation.ts';
import type { ServiceProcess } from '../process/service-process.ts';

const REQUEST_LINE = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (\/\S*)/;
const STATUS_LINE = /^HTTP\/1\.[01] ([1-5]\d\d)/;

/**
 * Logs the HTTP requests on a client socket, and their outcomes, to the simulation's trace. It sniffs the raw
 * bytes, so it works with any HTTP library.
 */
export class HttpTrace {
  readonly #process: ServiceProcess;
  readonly #serverName: string;
  readonly #pendingRequests: string[] = [];

  constructor(process: ServiceProcess, host: number) {
    this.#process = process;
    this.#serverName = process.kernel.names.getName(host);
  }

  recordSent(bytes: Buffer): void {
    // Decode only the start of the chunk: enough for the method and as much of the path as is shown.
    const [, method, path = ''] = REQUEST_LINE.exec(bytes.toString('latin1', 0, 2 * MAX_PATH_LENGTH)) ?? [];
    if (method === undefined) return;
    const line = formatRequestLine(method, path);
    this.#pendingRequests.push(line);
    this.#process.note(`asks ${this.#serverName}: ${line}`);
  }

  recordReceived(bytes: Buffer): void {
    const [, status] = STATUS_LINE.exec(bytes.toString('latin1', 0, 'HTTP/1.1 200'.length)) ?? [];
    const line = status === undefined ? undefined : this.#pendingRequests.shift();
    if (line !== undefined) this.#process.note(`asked ${this.#serverName}: ${line} → ${status}`);
  }

  /** Logs all unanswered requests as failed. `error` is null if the socket closed normally. */
  recordClosed(error: (Error & { readonly code?: string }) | null): void {
    for (const line of this.#pendingRequests.splice(0))
      this.#process.note(`asked ${this.#serverName}: ${line} → ${error?.code ?? 'no answer'}`);
  }
}
