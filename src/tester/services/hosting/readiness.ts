/** Finds out when the service of a host is ready, as a health check of a container does. */

import type { CommonNote } from '../../../sim/trace/kinds.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';

const FIRST_RETRY_MS = 10;
const MAX_RETRY_MS = 500;
/** An attempt that takes longer has failed. */
const ATTEMPT_TIMEOUT_MS = 10_000;

/** Runs a command beside the service, and calls `onEnd` with why it has failed, or with undefined. */
export type StartProbe = (command: string, probe: KernelProcess, onEnd: OnResult) => void;
type OnResult = (failure: string | undefined) => void;

/** May return a function that says whether an attempt that is still open at its timeout has succeeded. */
type Attempt = (probe: KernelProcess, onResult: OnResult) => (() => boolean) | undefined;

/** Watches one process of a service. Create it before the process runs. */
export class Readiness {
  readonly #kernel: Kernel;
  readonly #service: KernelProcess;
  readonly #startProbe: StartProbe;
  readonly #onError: (error: unknown) => void;
  #hasPassed = false;
  #isProbing = false;
  #lastFailure: string | undefined;

  constructor(
    kernel: Kernel,
    service: KernelProcess,
    startProbe: StartProbe,
    onError: (error: unknown) => void,
  ) {
    this.#kernel = kernel;
    this.#service = service;
    this.#startProbe = startProbe;
    this.#onError = onError;
    const { ready } = kernel.plan;
    if (ready === undefined || !('output' in ready)) return;
    const match = (note: CommonNote): void => {
      this.#hasPassed ||= note.kind === 'said' && note.text.includes(ready.output);
    };
    kernel.onNote.add(match);
    service.hold(() => kernel.onNote.delete(match));
  }

  get isReady(): boolean {
    if (this.#kernel.plan.ready !== undefined) return this.#hasPassed;
    return this.#port !== undefined || this.#service.exitStatus === 0;
  }

  /** The port of the service, once it listens there. */
  get #port(): number | undefined {
    const { plan, servedPorts } = this.#kernel;
    const [firstPort] = servedPorts;
    const port = plan.port ?? firstPort;
    return port !== undefined && servedPorts.has(port) ? port : undefined;
  }

  /** Says what is missing, to follow the host's name. */
  describeWait(): string {
    const { plan, servedPorts } = this.#kernel;
    const { ready, port } = plan;
    if (ready !== undefined && 'output' in ready) return `has not printed ${JSON.stringify(ready.output)}`;
    if (this.#lastFailure !== undefined) return `fails its ready check: ${this.#lastFailure}`;
    if (this.#service.hasEnded) return 'has ended';
    if (port === undefined)
      return 'has neither listened nor ended; if it does neither, give it ready: { output: TEXT }';
    const others = [...servedPorts].join(', ');
    return `does not listen on its port ${port}${others === '' ? '' : `, but on ${others}`}`;
  }

  /** Call this after each step. It begins the attempts once they can succeed. */
  update(): void {
    const { ready, port } = this.#kernel.plan;
    if (this.#isProbing || ready === undefined || 'output' in ready) return;
    if (this.#port === undefined && (port !== undefined || 'path' in ready)) return;
    this.#isProbing = true;
    this.#tryLater(1, (probe, onResult) => {
      if ('path' in ready) return requestPath(this.#kernel, probe, this.#port ?? 0, ready.path, onResult);
      this.#startProbe(ready.command, probe, onResult);
      return undefined;
    });
  }

  #tryLater(delayMs: number, attempt: Attempt): void {
    this.#service.startTimer(delayMs, () => {
      const probe = this.#kernel.spawn(this.#onError);
      const forget = this.#service.hold(() => probe.end());
      const onResult: OnResult = (failure) => {
        forget();
        probe.end();
        this.#lastFailure = failure;
        this.#hasPassed = failure === undefined;
        if (failure !== undefined)
          this.#tryLater(Math.min(MAX_RETRY_MS, Math.max(FIRST_RETRY_MS, 2 * delayMs)), attempt);
      };
      let hasSucceeded: ReturnType<Attempt>;
      probe.startTimer(ATTEMPT_TIMEOUT_MS, () =>
        onResult(hasSucceeded?.() ? undefined : `no result within ${ATTEMPT_TIMEOUT_MS / 1000} s`),
      );
      probe.post(() => {
        hasSucceeded = attempt(probe, onResult);
      });
    });
  }
}

/** Sends GET over loopback, and succeeds with a status of 2xx. */
function requestPath(
  kernel: Kernel,
  probe: KernelProcess,
  port: number,
  path: string,
  onResult: OnResult,
): () => boolean {
  // With real addresses, a server that only listens on loopback is of no use to others.
  const socket = kernel.tcp.connect(probe, { host: kernel.host }, port);
  let response = '';
  const finish = (): void => {
    const [, status] = /^HTTP\/1\.[01] (\d{3})/.exec(response) ?? [];
    onResult(status?.startsWith('2') ? undefined : `GET ${path} gets ${status ?? 'no HTTP response'}`);
  };
  socket.handler = {
    onOpen: () =>
      socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost:${port}\r\nConnection: close\r\n\r\n`, () => {}),
    // Closing before the end would reset the connection, which servers log as an error.
    onData: (bytes) => {
      if (response.length < 'HTTP/1.1 200'.length) response += bytes;
      return true;
    },
    onEnd: finish,
    onError: finish,
  };
  // Some servers ignore `Connection: close`.
  return () => /^HTTP\/1\.[01] 2/.test(response);
}
