import { missing } from '../../base/lib/assert.ts';
import type { NodeId, Tick, Ticks, Timer } from '../../base/lib/numbers.ts';
import type { DropReason } from '../trace/event.ts';
import type { AnyLogEntry, AnyMessage, AnyNote } from '../trace/kinds.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { DueWrite } from './disk/host-disk.ts';
import { EVENT_KIND, type Multicast, NOT_DELAYED, UNUSED } from './event-kind.ts';
import type { EventQueue } from './event-queue.ts';
import type { Host } from './host.ts';
import type { HostEffects } from './hosted-node.ts';
import type { Network, PacketSink } from './network/network.ts';

/**
 * Executes the side effects that a node requests during a step. Messages go to the network, writes to the
 * host's disk, and whatever completes later to the event queue (`EVENT_KIND` explains the arguments of
 * `push`). All nodes share one instance; `World` sets `steppingHost` to say who is calling.
 */
export class NodeEffects implements HostEffects, PacketSink {
  /** The host whose node is currently running, or undefined between steps. */
  steppingHost: Host | undefined;
  /** Lets an observer see the entries that nodes write, which the trace only counts. */
  onAppend: ((node: NodeId, entry: AnyLogEntry) => void) | undefined;
  readonly #queue: EventQueue;
  readonly #network: Network;
  readonly #recorder: Recorder;
  /** Incremented whenever any timer is set. Timer events carry it, so that stale ones can be ignored. */
  #timerGeneration = 0;

  constructor(queue: EventQueue, network: Network, recorder: Recorder) {
    this.#queue = queue;
    this.#network = network;
    this.#recorder = recorder;
  }

  send(to: NodeId, message: AnyMessage): void {
    const from = this.#currentHost().nodeId;
    this.#recorder.recordSent(this.#now(), from, to, message);
    this.#network.send(from, to, this.#now(), message, this);
  }

  sendAll(to: readonly NodeId[], message: AnyMessage): void {
    const from = this.#currentHost().nodeId;
    // If all packets arrive in the same tick, one event stands for them. Otherwise each is sent on its own.
    const arrivalTick = this.#network.tryFastMulticast(from, to, this.#now());
    if (arrivalTick === undefined) for (const receiver of to) this.send(receiver, message);
    else {
      this.#recorder.recordSentToAll(this.#now(), from, to, message);
      const multicast: Multicast = { to, message };
      this.#queue.push(arrivalTick, EVENT_KIND.multicastArrived, UNUSED, from, UNUSED, multicast);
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
    this.onAppend?.(host.nodeId, entry);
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
    this.#recorder.recordNote(this.#now(), this.#currentHost().nodeId, note);
  }

  // `PacketSink` callbacks, called by the network.

  arrive(arrivalTick: number, from: NodeId, to: NodeId, message: AnyMessage, corrupt: boolean): void {
    const kind = corrupt ? EVENT_KIND.corruptPacketArrived : EVENT_KIND.packetArrived;
    this.#queue.push(arrivalTick, kind, to, from, NOT_DELAYED, message);
  }

  drop(from: NodeId, to: NodeId, message: AnyMessage, reason: DropReason): void {
    this.#recorder.recordDropped(this.#now(), from, to, message, reason);
  }

  // Also called by `SimulatedHostControls`, to reschedule events after a disk or clock fault.

  scheduleDiskEvents(host: Host, writes: readonly DueWrite[]): void {
    for (const { kind, index, durableAt } of writes) {
      const event = kind === 'entry' ? EVENT_KIND.entryDurable : EVENT_KIND.snapshotDurable;
      this.#queue.push(durableAt, event, host.number, index, host.bootCount, undefined);
    }
  }

  /** Sets a timer to fire when the host's clock reads `due`. Queues no event if the clock is frozen before then. */
  scheduleTimer(host: Host, timer: Timer, due: number): void {
    // `| 0` wraps around at 32 bits, which is all that an event can carry.
    this.#timerGeneration = (this.#timerGeneration + 1) | 0;
    host.timers.arm(timer, due, this.#timerGeneration);
    const dueTick = host.clock.toWorldTick(due as Tick, this.#now());
    if (dueTick === undefined) return;
    const firesAt = dueTick + host.slowByTicks;
    this.#queue.push(firesAt, EVENT_KIND.timerFired, host.number, timer, this.#timerGeneration, undefined);
  }

  #now(): Tick {
    return this.#queue.now as Tick;
  }

  #currentHost(): Host {
    return this.steppingHost ?? missing('a stepping host');
  }
}
