import { isDeepStrictEqual } from 'node:util';
import { must } from '../../../base/lib/assert.ts';
import type { Stop } from '../../../runner/explain/steps/line.ts';
import { isTraced } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Breakpoint, SystemCall } from '../../../sim/trace/breakpoint.ts';
import type { DiskEvent } from '../../../sim/trace/disk-event.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { SocketEvent, SocketObserver } from '../../../sim/trace/socket-event.ts';
import { listLines } from '../native/origins/choose-frames.ts';

/** Recognizes the system call of a stop. A command pauses at its calls, and a simulated Node is known by its events. */
export class CallWatch implements SocketObserver {
  readonly findsOrigins: boolean;
  readonly breakpoint: Breakpoint;
  readonly disks = { followsChanges: false, record: (event: DiskEvent): void => this.#addDiskEvent(event) };
  /** Scripts that report the line of each write would stall at other places. */
  readonly defersOrigins = (): boolean => this.#stop.thread !== undefined;
  isHit = false;
  hasStalled = false;
  /** The lines of the latest call of a simulated Node. */
  stack: readonly string[] | undefined;
  readonly #stop: Stop;
  readonly #isCommand: boolean;
  readonly #onHit: () => void;
  /** Whether the call has been seen, so that the next pause is the one within it. */
  #isDue = false;

  constructor({ hosts }: Scenario, stop: Stop, findsOrigins: boolean, onHit: () => void) {
    this.findsOrigins = findsOrigins;
    this.#stop = stop;
    this.#isCommand = isTraced(must(hosts[stop.host - 1]?.process, 'a service'));
    this.#onHit = onHit;
    this.breakpoint = {
      host: stop.host,
      tick: stop.call && stop.tick,
      onHalt: (tick, stack) => {
        this.stack = stack;
        if (tick === stop.tick) this.#addCall({ kind: 'crash-point' });
      },
      onPause: (call) => {
        if (call !== undefined) this.#addCall(call);
        if (this.#isDue) this.#hit();
        return this.isHit;
      },
    };
  }

  /** Changes are numbered from the first operation on, as in the run that has given the trail. */
  addEvent(event: RareEvent): void {
    const { kind, tick } = event;
    if (kind === 'noted' && event.note.kind === 'preempted' && this.#stop.thread)
      this.hasStalled ||= tick === this.#stop.tick && event.note.thread === this.#stop.thread;
    this.disks.followsChanges ||= kind === 'requested' || kind === 'called';
  }

  record(event: SocketEvent): void {
    if (this.#isCommand || !this.#isAtStop(event)) return;
    if (event.kind === 'writing') this.stack = listLines(event.origin);
    else if (event.kind === 'write' || event.kind === 'read')
      this.#addCall({ kind: event.kind === 'write' ? 'send' : 'receive', connection: event.connection });
  }

  #addDiskEvent(event: DiskEvent): void {
    if (!this.#isAtStop(event)) return;
    if (event.kind === 'sync') for (const change of event.changes) this.#addCall({ kind: 'sync', change });
    else if ('change' in event) {
      this.stack = event.stack;
      this.#addCall({ kind: 'change', change: event.change });
    }
  }

  #isAtStop({ host, tick }: DiskEvent | SocketEvent): boolean {
    return host === this.#stop.host && tick === this.#stop.tick;
  }

  #addCall(call: SystemCall): void {
    this.#isDue ||= isDeepStrictEqual(call, this.#stop.call);
    if (this.#isDue && !this.#isCommand) this.#hit();
    this.stack = undefined;
  }

  #hit(): void {
    if (this.isHit) return;
    this.isHit = true;
    this.#onHit();
  }
}
