/** Applies the faults that wait for a message, a connection, a lookup or a sync. */
import { must } from '../../../../base/lib/assert.ts';
import type { Act } from '../../../../sim/acts/act.ts';
import {
  type AimedFault,
  type FaultPoint,
  isProcessEffect,
  matchesAim,
  type Position,
  type ProcessEffect,
  type Survey,
} from '../../../../sim/acts/aimed-fault.ts';
import type { WatchedSocket } from '../../kernel/monitor.ts';
import type { Gate, ReadGates } from '../../kernel/read-gates.ts';
import type { Message } from '../../traffic/connection-follower.ts';
import type { ByteRange } from '../../traffic/exchange.ts';
import { describeAimedFault, describePlace } from '../describe-aim.ts';
import type { MonitoredHosts } from './hosts.ts';
import type { WatchedConnection } from './watched-connection.ts';

const MAX_OTHERS = 5;

interface Armed {
  readonly fault: AimedFault;
  readonly at: number;
  matchCount: number;
  /** The first points of its kind that did not match, in words. */
  readonly others: Set<string>;
  state: 'waiting' | 'applied' | 'healed';
}

/** A fault, and the point that it has waited for. */
export interface Hit {
  readonly armed: Armed;
  readonly point: FaultPoint;
}

export class AimedFaults {
  /** When the latest of these faults ended, or will. */
  lastEndTick = 0;
  readonly #hosts: MonitoredHosts;
  readonly #gates: ReadGates;
  readonly #survey: Survey | undefined;
  readonly #armed: readonly Armed[];
  /** What must happen between steps: faults of processes, and the ends of faults. */
  readonly #scheduled: { readonly at: number; readonly run: () => void }[] = [];
  /** The pairs of hosts that cannot connect, and the names that do not resolve. */
  readonly #refusals = new Set<(point: FaultPoint) => boolean>();

  constructor(acts: readonly Act[], hosts: MonitoredHosts, gates: ReadGates, survey: Survey | undefined) {
    this.#hosts = hosts;
    this.#gates = gates;
    this.#survey = survey;
    this.#armed = acts.flatMap((act) =>
      act.kind === 'aim'
        ? [{ fault: act.aimed, at: act.at, matchCount: 0, others: new Set<string>(), state: 'waiting' }]
        : [],
    );
  }

  /** Whether a fault still waits for its point. */
  get isWaiting(): boolean {
    return this.#armed.some(
      ({ fault, matchCount, state }) => state === 'waiting' && matchCount < fault.aim.nth,
    );
  }

  /** Counts a point, and returns the faults whose turn it is. */
  count(point: FaultPoint): readonly Hit[] {
    return this.#armed.flatMap((armed) => {
      const { fault, at, state } = armed;
      if (state !== 'waiting' || point.tick < at || point.kind !== fault.aim.kind) return [];
      if (!matchesAim(fault.aim, point)) {
        if (armed.others.size < MAX_OTHERS && !point.isRoutine)
          armed.others.add(describePlace(point, this.#hosts.getName));
        return [];
      }
      armed.matchCount += 1;
      return armed.matchCount === fault.aim.nth ? [{ armed, point }] : [];
    });
  }

  isRefused(point: FaultPoint): boolean {
    return this.#refusals.size > 0 && [...this.#refusals].some((refuses) => refuses(point));
  }

  /** Applies a fault in the step of a host. `socket` is its end of the connection, if the point has one. */
  apply(hit: Hit, stepHost: number, socket?: WatchedSocket, openGate = (): void => {}): void {
    const { armed, point } = hit;
    const { effect, forTicks, host = point.server } = armed.fault;
    if (armed.state === 'healed') return openGate();
    armed.state = 'applied';
    this.lastEndTick = Math.max(this.lastEndTick, this.#hosts.now);
    this.#survey?.hits.set(armed.fault, this.#survey.points.length);
    const text = describeAimedFault(armed.fault, point, this.#hosts.getName);
    this.#hosts.record(stepHost, { kind: 'fault-hit', text });
    const inStep = (action: () => void) => this.#hosts.inStep(stepHost, action);
    if (isProcessEffect(effect)) {
      this.#schedule(0, () => this.#hitProcess(effect, must(host, 'a host to hit'), forTicks));
      this.#schedule(0, inStep(openGate));
    } else if (effect === 'hold' && point.kind !== 'connect') this.#schedule(forTicks, inStep(openGate));
    else if (effect === 'hold' || effect === 'drop') {
      socket?.setSilent(true);
      const end = (): void => {
        socket?.setSilent(false);
        if (effect === 'drop') socket?.interrupt('reset');
      };
      this.#schedule(forTicks, inStep(end));
    } else {
      if (effect !== 'fail') socket?.interrupt(effect);
      if (forTicks !== undefined) this.#refuse(point, forTicks);
    }
  }

  /**
   * Applies a fault to a message that is being written: at once, or when its reader comes to the position.
   * @returns the offset from which the writer's bytes are not sent, if there is one
   */
  applyToMessage(
    hit: Hit,
    connection: WatchedConnection,
    message: Message,
    socket: WatchedSocket,
  ): number | undefined {
    const { effect, position, host = connection.server } = hit.armed.fault;
    const { writer, exchange } = message;
    const reader = writer === 'client' ? 'server' : 'client';
    const getOffset = (): number =>
      findOffset(writer === 'client' ? exchange.request : must(exchange.reply, 'a reply'), position);
    // The bytes of the other side can complete a message that was damaged. It is too late for a fault then.
    if (writer !== connection.lastWriter) return undefined;
    const ownHost = connection[writer];
    const isAtWriter = isProcessEffect(effect)
      ? host !== connection[reader]
      : position === 'before' && effect !== 'hold';
    if (isAtWriter) {
      this.apply(hit, ownHost, socket);
      if (!isProcessEffect(effect)) return 0;
      if (host !== ownHost || effect === 'term' || effect === 'pause') return undefined;
      connection.mutedSide = writer;
      return getOffset();
    }
    let offset: number | undefined;
    const gate: Gate = {
      // The reader asks after the writer's step, in which the message may have grown.
      get offset(): number {
        offset ??= getOffset();
        return offset;
      },
      isEnd: false,
      onReached: (readerSocket) => this.apply(hit, connection[reader], readerSocket, open),
    };
    const open = this.#gates.close(connection.key, reader, gate);
    return undefined;
  }

  /** The first tick at which `playDue` has something to do. */
  get dueTick(): number {
    return this.#scheduled.reduce((tick, { at }) => Math.min(tick, at), Infinity);
  }

  /** Called between the steps of each tick. */
  playDue(now: number): void {
    for (;;) {
      const index = this.#scheduled.findIndex(({ at }) => at <= now);
      if (index === -1) return;
      this.#scheduled.splice(index, 1)[0]?.run();
    }
  }

  /** Ends the faults that are active, and those that have waited in vain since `tick` or earlier. */
  heal(tick: number): void {
    for (const armed of this.#armed)
      if (armed.state === 'waiting' && armed.at <= tick) armed.state = 'healed';
    this.playDue(Infinity);
    this.lastEndTick = this.#hosts.now;
  }

  /** Notes the faults that never happened, so that the run does not pass for one that survived them. */
  end(): void {
    for (const { fault, state, matchCount, others } of this.#armed) {
      if (state === 'applied' || fault.isOptional) continue;
      const { aim } = fault;
      const reason =
        matchCount < aim.nth
          ? `it waits for match ${aim.nth}, and there were ${matchCount}`
          : 'nobody read that';
      const hint = matchCount === 0 && others.size > 0 ? `; the run had ${[...others].join(', ')}` : '';
      const text = `the fault aimed at ${describePlace(aim, this.#hosts.getName)} never happened: ${reason}${hint}`;
      this.#hosts.record(aim.server ?? aim.client ?? 1, { kind: 'untested', text });
    }
  }

  #hitProcess(effect: ProcessEffect, hostNumber: number, forTicks: number | undefined): void {
    const { controls, world } = this.#hosts;
    const host = world.host(hostNumber);
    if (effect === 'term') controls.signal(host, 'SIGTERM');
    else controls[effect](host);
    // Another fault may have brought the host back meanwhile.
    const isDown = (): boolean =>
      effect === 'term' || host.state === 'crashed' || host.node?.hasEnded === true;
    this.#schedule(forTicks, () => {
      if (effect === 'pause') controls.resume(host);
      else if (isDown()) controls.restart(host, { kind: 'kept' });
    });
  }

  #refuse({ kind, client, server, name }: FaultPoint, forTicks: number): void {
    const refuses = (point: FaultPoint): boolean =>
      point.client === client &&
      (kind === 'lookup' ? point.kind === kind && point.name === name : point.server === server);
    this.#refusals.add(refuses);
    this.#schedule(forTicks, () => void this.#refusals.delete(refuses));
  }

  /** Without a delay, `run` waits for `heal`. */
  #schedule(delay: number | undefined, run: () => void): void {
    const at = this.#hosts.now + (delay ?? Infinity);
    if (delay !== undefined) this.lastEndTick = Math.max(this.lastEndTick, at);
    this.#scheduled.push({ at, run });
  }
}

function findOffset({ start, end }: ByteRange, position: Position): number {
  if (position === 'after') return end;
  return position === 'inside' ? Math.floor((start + end) / 2) : start;
}
