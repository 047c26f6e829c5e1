/**
 * Finds out for which HTTP request, and from which line of the application, a program of Node uses a socket. It
 * knows no package.
 *
 * Every promise, timer and callback gets an origin when it is created: the request of the code that creates it,
 * and the application's innermost frame on the stack, or else the line of that code. The origin of a write is not
 * enough, since a pool or a pipeline writes one request's statement while it works for another. But the promise
 * that the reply settles was created by the caller, so that is reported too.
 */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { promiseHooks } from 'node:v8';
import type { Origin, OriginEvent } from '../../../../sim/trace/socket-event.ts';
import { chooseFrames, isInProject } from '../../native/origins/choose-frames.ts';

export interface TrackedProgram {
  /** Whether its code is running now. Several simulated programs share one real process. */
  isRunning(): boolean;
  /** Whether origins are not wanted yet. Requests are counted nevertheless. */
  isDeferred(): boolean;
  /** Returns `file:line` for a position, unless it is of no interest. */
  locate(file: string, line: number, column: number): string | undefined;
  /** Names the connection of an accepted socket. */
  nameConnection(socket: object): string;
}

type Report = (event: OriginEvent) => void;

interface Context {
  readonly origin: Origin;
  /** Counts up with each context. */
  readonly age: number;
  /** Set while data from a socket is being handled. */
  readonly read?: { readonly report: Report; readonly age: number } | undefined;
}

interface Stack {
  readonly running: readonly string[];
  /** The async functions that V8 finds waiting for the running code. */
  readonly awaiting: readonly string[];
  /** Whether it was cut off where a pool turns to its next user. */
  readonly isHandedOver: boolean;
}

const REQUEST_CHANNEL = 'http.server.request.start';
/** A pool that gets a connection back goes on with the work of whoever has waited for it. */
const POOL_RELEASE = /^_?release(?:Connection)?$/;

/** As `Error.prepareStackTrace`, this makes a stack a list of call sites. */
export const listFrames = (_: Error, frames: NodeJS.CallSite[]): unknown => frames;

export class OriginTracker {
  readonly #program: TrackedProgram;
  readonly #contexts = new WeakMap<object, Context>();
  readonly #requestCounts = new WeakMap<object, number>();
  readonly #sources = new Map<string, string | undefined>();
  #age = 0;
  readonly #cleanUps: (() => void)[] = [];

  constructor(program: TrackedProgram) {
    this.#program = program;
    const onRequest = (message: unknown): void => this.#handleRequest((message as { socket: object }).socket);
    subscribe(REQUEST_CHANNEL, onRequest);
    this.#cleanUps.push(() => unsubscribe(REQUEST_CHANNEL, onRequest));
  }

  /** Installs the hooks, which slow down every promise. */
  start(): void {
    const hook = createHook({
      init: (_id, type, _trigger, resource) => this.#handleCreated(type, resource),
    }).enable();
    const stopWatching = promiseHooks.onSettled((promise) => this.#handleSettled(promise));
    this.#cleanUps.push(
      () => hook.disable(),
      () => stopWatching(),
    );
  }

  stop(): void {
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp();
  }

  /** Returns the origin of the code that is running. */
  findOrigin(): Origin {
    if (this.#program.isDeferred()) return {};
    const inherited = this.#current?.origin ?? {};
    const { running, awaiting, isHandedOver } = this.#readStack();
    if (isHandedOver) return chooseFrames(running);
    const found = chooseFrames([...running, ...awaiting]);
    const rank = (source: string | undefined): number =>
      source === undefined ? 0 : isInProject(source) ? 2 : 1;
    const gain = rank(found.source) - rank(inherited.source);
    // A function that only awaits may be far out: V8 does not see through a query builder's `then`.
    const isBetter = gain > 0 || (gain === 0 && running.includes(found.source ?? ''));
    return isBetter ? { request: inherited.request, ...found } : inherited;
  }

  /** Runs what handles data from a socket. It belongs to no request, whichever one has opened the socket. */
  handleRead<T>(report: Report, handle: () => T): T {
    const resource = executionAsyncResource();
    const previous = this.#contexts.get(resource);
    this.#age += 1;
    this.#contexts.set(resource, { origin: {}, age: this.#age, read: { report, age: this.#age } });
    try {
      return handle();
    } finally {
      if (previous === undefined) this.#contexts.delete(resource);
      else this.#contexts.set(resource, previous);
    }
  }

  get #current(): Context | undefined {
    return this.#contexts.get(executionAsyncResource());
  }

  #handleCreated(type: string, resource: object): void {
    // A socket outlives the request that has opened it.
    if (!this.#program.isRunning() || type === 'TCPWRAP' || type === 'TLSWRAP') return;
    this.#age += 1;
    // Streams and drivers pass data on with `nextTick`.
    const read = type === 'TickObject' ? this.#current?.read : undefined;
    this.#contexts.set(resource, { origin: this.findOrigin(), age: this.#age, read });
  }

  #handleSettled(promise: object): void {
    const read = this.#current?.read;
    const { origin, age = 0 } = (read && this.#contexts.get(promise)) ?? {};
    if (read !== undefined && age < read.age && (origin?.request ?? origin?.source) !== undefined && origin)
      read.report({ kind: 'settled', origin, age });
  }

  /** The current resource is the HTTP parser, which also delivers the body. */
  #handleRequest(socket: object): void {
    if (!this.#program.isRunning()) return;
    const index = this.#requestCounts.get(socket) ?? 0;
    this.#requestCounts.set(socket, index + 1);
    if (this.#program.isDeferred()) return;
    const request = { connection: this.#program.nameConnection(socket), index };
    this.#contexts.set(executionAsyncResource(), { origin: { request }, age: this.#age });
  }

  #readStack(): Stack {
    const running: string[] = [];
    const awaiting: string[] = [];
    for (const frame of captureFrames()) {
      const [file, line, column] = [frame.getFileName(), frame.getLineNumber(), frame.getColumnNumber()];
      if (!file || file.startsWith('node:') || line === null || column === null) continue;
      const key = `${file}:${line}:${column}`;
      if (!this.#sources.has(key)) this.#sources.set(key, this.#program.locate(file, line, column));
      const source = this.#sources.get(key);
      if (source !== undefined) (frame.isAsync() ? awaiting : running).push(source);
      else if (POOL_RELEASE.test(frame.getFunctionName() ?? ''))
        return { running, awaiting, isHandedOver: true };
    }
    return { running, awaiting, isHandedOver: false };
  }
}

function captureFrames(): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  // Unlike an assignment, this does not throw in a program that has frozen `Error`.
  Reflect.set(Error, 'prepareStackTrace', listFrames);
  Reflect.set(Error, 'stackTraceLimit', Infinity);
  const frames: unknown = new Error().stack;
  Reflect.set(Error, 'prepareStackTrace', prepareStackTrace);
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return Array.isArray(frames) ? frames : [];
}
