/** Passes the calls that `tracer/fs/watch.c` reports to the run's observer, and lets their threads go on. */
import { resolve } from 'node:path';
import { getSystemErrorName } from 'node:util';
import type { FileCall, FileStatement, FileVerb, FileWatch } from '../../../sim/trace/file-watch.ts';
import type { ConnectionEvent, Origin } from '../../../sim/trace/socket-event.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { Side } from '../traffic/exchange.ts';
import { encodeFileStatement, FILE_PORT } from '../traffic/files.ts';
import { type OriginReports, parseStack } from './origins/origin-reports.ts';
import { toShownPath } from './project.ts';
import type { ProgramInput, ProgramOutput } from './server-program.ts';

type Send = (kind: 'keep-holding' | 'release', thread: number) => void;

export class FileCalls {
  readonly #kernel: Kernel;
  readonly #process: KernelProcess;
  readonly #workingFolder: string;
  readonly #reports: OriginReports | undefined;
  readonly #send: Send;
  /** By thread. */
  readonly #connections = new Map<number, string>();
  readonly #stacks = new Map<number, Origin>();
  /** By process and path, since Node makes its calls in a pool of threads. The path of a native module's call is empty. */
  readonly #origins = new Map<string, Origin | undefined>();
  #watch: FileWatch | undefined;

  constructor(
    kernel: Kernel,
    process: KernelProcess,
    workingFolder: string,
    reports: OriginReports | undefined,
    send: Send,
  ) {
    this.#kernel = kernel;
    this.#process = process;
    this.#workingFolder = workingFolder;
    this.#reports = reports;
    this.#send = send;
  }

  /** Returns the input that starts the watch, once the observer asks for one. */
  pollWatch(): readonly ProgramInput[] {
    if (this.#watch !== undefined) return [];
    this.#watch = this.#kernel.observer?.getFileWatch?.(this.#kernel.host);
    if (this.#watch === undefined) return [];
    const { patterns } = this.#watch;
    const encode = (mark: string, paths: readonly string[] = []): string =>
      paths
        .map((path) => `${mark}${resolve(this.#workingFolder, path).replaceAll(/[?[\\]/g, '\\$&')}\0`)
        .join('');
    const bytes = Buffer.from(encode('!', patterns?.databases) + encode('', patterns?.files));
    return [{ kind: 'watch-files', connection: 0, number: Number(patterns !== undefined), bytes }];
  }

  /** Handles a record about files. Returns false for any other. */
  take(record: ProgramOutput): boolean {
    const { kind, connection: id, bytes } = record;
    if (kind === 'file') this.#handleCall(id, this.#parseCall(record));
    else if (kind === 'file-stack') this.#stacks.set(id, parseStack(bytes, this.#workingFolder).origin);
    else if (kind === 'file-origin') {
      const { path = '', origin } = this.#reports?.parseFileOrigin(bytes) ?? {};
      this.#origins.set(`${id} ${toShownPath(path, this.#workingFolder)}`, origin);
    } else return false;
    return true;
  }

  #parseCall({ number: result, bytes }: ProgramOutput): FileCall {
    const workingFolder = this.#workingFolder;
    const [head = '', path = '', target] = `${Buffer.from(bytes)}`.split('\0');
    const [verb, process, offset, size] = head.split(' ');
    return {
      verb: verb as FileVerb,
      process: Number(process),
      workingFolder,
      path: toShownPath(path, workingFolder),
      target: target ? toShownPath(target, workingFolder) : undefined,
      offset: Number(offset),
      size: Number(size),
      result,
      error: result < 0 ? getSystemErrorName(result) : undefined,
    };
  }

  #handleCall(thread: number, call: FileCall): void {
    const statement = this.#watch?.onCall(call);
    if (statement !== undefined) this.#report(thread, call.process, statement);
    else if (this.#watch?.patterns !== undefined) this.#send('release', thread);
  }

  #report(thread: number, process: number, statement: FileStatement): void {
    const { host, gates, observer, now } = this.#kernel;
    const connection = this.#connections.get(thread) ?? `files ${host} ${thread} ${now}`;
    const observe = (side: Side, event: ConnectionEvent): void =>
      observer?.record({ ...event, connection, side, host, tick: this.#kernel.now });
    if (!this.#connections.has(thread)) observe('client', { kind: 'connect', server: host, port: FILE_PORT });
    this.#connections.set(thread, connection);
    const place = `${process} ${statement.protocol === 'sqlite' ? '' : statement.path}`;
    const origin = this.#stacks.get(thread) ?? this.#origins.get(place);
    const [request = '', reply = ''] = encodeFileStatement(statement).map((text) =>
      Buffer.from(text).toString('latin1'),
    );
    // A thread of the pool may still work for an earlier request than the one that has reported last.
    if (origin !== undefined)
      observe('client', {
        kind: 'writing',
        origin: thread === process ? origin : { ...origin, request: undefined },
      });
    observe('client', { kind: 'write', bytes: request });
    observe('server', { kind: 'read', byteCount: request.length });
    observe('server', { kind: 'write', bytes: reply });
    const release = (): void => {
      // The call has been made, so a gate on either side holds its thread.
      const gate = gates.find(connection, 'client') ?? gates.find(connection, 'server');
      if (gate !== undefined)
        gate.wake = () => {
          // Meanwhile another request may have used this file.
          this.#origins.set(place, origin);
          this.#process.post(release);
        };
      else observe('client', { kind: 'read', byteCount: reply.length });
      this.#send(gate === undefined ? 'release' : 'keep-holding', thread);
    };
    this.#process.startTimer(1, release);
  }
}
