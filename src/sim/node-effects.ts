import { missing } from '../lib/assert.ts';
import type { NodeId, Tick, Ticks, Timer } from '../lib/numbers.ts';
import type { AnyLogEntry, AnyMessage, AnyNote } from '../trace/custom-protocol.ts';
import type { DropReason } from '../trace/event.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { DueWrite } from './disk/host-disk.ts';
import type { Multicast } from './event-kind.ts';
import { EVENT_KIND } from './event-kind.ts';
import type { EventQueue } from './event-queue.ts';
import type { Host } from './host.ts';
import type { HostEffects } from './hosted-node.ts';
import type { Network, PacketReceiver } from './network/network.ts';

/**
 * Carries out the effects of the node that executes a step: its packets go to the network, its log entries to the disk
 * of its host, and whatever happens later, such as an arrival or a timer, to the event queue.
 */
export class NodeEffects implements HostEffects, PacketReceiver {
  /** The host whose node executes a step; undefined between steps. */
  steppingHost: Host | undefined;
  readonly #queue: EventQueue;
  readonly #network: Network;
  readonly #recorder: Recorder;
  /** Counts how often any timer was set, so that an event can tell whether its timer was set again since. */
  #lastArming = 0;

  constructor(queue: EventQueue, network: Network, recorder: Recorder) {
    this.#queue = queue;
    this.#network = network;
    this.#recorder = recorder;
  }

  send(to: NodeId, message: AnyMessage): void {
    const from = this.#currentHost().nodeId;
    this.#recorder.sent(this.#now(), from, to, message);
    this.#network.send(from, to, this.#now(), message, this);
  }

  sendAll(to: readonly NodeId[], message: AnyMessage): void {
    const from = this.#currentHost().nodeId;
    const arrivalTick = this.#network.sendToAll(from, to, this.#now());
    if (arrivalTick === undefined) for (const receiver of to) this.send(receiver, message);
    else {
      this.#recorder.sentAll(this.#now(), from, to, message);
      this.#queue.push(arrivalTick, EVENT_KIND.arriveAtAll, 0, from, 0, { to, message } satisfies Multicast);
    }
  }

  setTimer(timer: Timer, after: Ticks): void {
    const host = this.#currentHost();
    this.scheduleTimer(host, timer, host.clock.read(this.#now()) + after);
  }

  cancelTimer(timer: Timer): void {
    this.#currentHost().timers.cancel(timer);
  }

  append(index: number, entry: AnyLogEntry): void {
    const host = this.#currentHost();
    const durableAt = host.disk.append(index, entry, this.#now());
    if (durableAt !== undefined) this.scheduleDiskEvents(host, [{ kind: 'entry', index, durableAt }]);
  }

  snapshot(upTo: number, entries: readonly AnyLogEntry[]): void {
    const host = this.#currentHost();
    const durableAt = host.disk.snapshot(upTo, entries, this.#now());
    if (durableAt !== undefined)
      this.scheduleDiskEvents(host, [{ kind: 'snapshot', index: upTo, durableAt }]);
  }

  note(note: AnyNote): void {
    this.#recorder.noted(this.#now(), this.#currentHost().nodeId, note);
  }

  // Callbacks of the network.

  arrive(arrivalTick: number, from: NodeId, to: NodeId, message: AnyMessage, corrupt: boolean): void {
    this.#queue.push(
      arrivalTick,
      corrupt ? EVENT_KIND.arriveCorrupt : EVENT_KIND.arrive,
      to,
      from,
      0,
      message,
    );
  }

  drop(from: NodeId, to: NodeId, message: AnyMessage, reason: DropReason): void {
    this.#recorder.dropped(this.#now(), from, to, message, reason);
  }

  // Scheduling, which faults of disks and clocks need too.

  scheduleDiskEvents(host: Host, writes: readonly DueWrite[]): void {
    for (const { kind, index, durableAt } of writes) {
      const event = kind === 'entry' ? EVENT_KIND.append : EVENT_KIND.snapshotWritten;
      this.#queue.push(durableAt, event, host.number, index, host.boots, undefined);
    }
  }

  /** @param due the reading of the host's clock at which the timer elapses */
  scheduleTimer(host: Host, timer: Timer, due: number): void {
    this.#lastArming = (this.#lastArming + 1) | 0;
    host.timers.arm(timer, due, this.#lastArming);
    const dueTick = host.clock.toWorldTick(due as Tick, this.#now());
    if (dueTick !== undefined)
      this.#queue.push(
        dueTick + host.slowBy,
        EVENT_KIND.elapse,
        host.number,
        timer,
        this.#lastArming,
        undefined,
      );
  }

  #now(): Tick {
    return this.#queue.now as Tick;
  }

  #currentHost(): Host {
    return this.steppingHost ?? missing('a stepping host');
  }
}
