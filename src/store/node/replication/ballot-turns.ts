import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import { isCell } from './cell-records.ts';

type Prepare = Extract<Message, { kind: 'prepare' }>;

/** A turn may take this multiple of the usual time. */
const SLACK = 1.5;
/** What remains of the usual time after each turn that is shorter. */
const DECAY = 15 / 16;
/** The usual time is at most this share of the operation timeout. */
const MAX_SHARE = 1 / 8;

/** The time between a promise and its accept. */
interface Turn {
  readonly ballot: Version;
  readonly begunAt: Tick;
  /** At most one for each proposer. Their ballots ascend. */
  readonly waiting: Map<NodeId, Prepare>;
}

/**
 * Lets the proposers of a key take turns. While a ballot that this acceptor has promised is on its way to phase 2, a
 * higher `prepare` waits, since it would defeat that ballot. One that is below a waiting ballot is refused, so that a
 * slow clock cannot jump the queue.
 *
 * A turn ends with its accept. A ballot that needs none, or whose proposer has failed, keeps the turn a little longer
 * than recent turns have taken. Cells take no turns, because many of their ballots need no accept.
 *
 * Safety does not depend on this: to Paxos, a waiting `prepare` is a slow message, and a refusal is always allowed.
 */
export class BallotTurns {
  readonly #settings: Settings;
  readonly #deliver: (from: NodeId, message: Prepare) => void;
  readonly #turns = new Map<Key, Turn>();
  #usualTicks = 0;
  #isScheduled = false;

  /** @param deliver hands a `prepare` to the node as if it had just arrived */
  constructor(settings: Settings, deliver: (from: NodeId, message: Prepare) => void) {
    this.#settings = settings;
    this.#deliver = deliver;
  }

  /** Returns false if the `prepare` is for the acceptor to answer now. */
  holdsBack(from: NodeId, message: Prepare, effects: Effects): boolean {
    const { key, ballot, request } = message;
    const turn = this.#turns.get(key);
    if (turn === undefined || compareVersion(ballot, turn.ballot) <= 0) return false;
    const own = turn.waiting.get(from);
    if (own !== undefined && compareVersion(ballot, own.ballot) <= 0) return true;
    turn.waiting.delete(from);
    const higher = [...turn.waiting.values()].at(-1)?.ballot;
    if (higher !== undefined && compareVersion(higher, ballot) > 0)
      effects.send(from, { kind: 'promised', request, ballot, higher, record: undefined });
    else turn.waiting.set(from, message);
    // A node has one ballot at a time for a key, so it has given up the earlier one.
    if (from === turn.ballot.writer) this.#end(key, turn);
    return true;
  }

  onPromised({ key, ballot }: Prepare, now: Tick, effects: Effects): void {
    if (this.#turns.has(key) || isCell(key, this.#settings.cellPrefix)) return;
    this.#turns.set(key, { ballot, begunAt: now, waiting: new Map() });
    this.#schedule(effects);
  }

  onAccept(key: Key, ballot: Version, now: Tick): void {
    const turn = this.#turns.get(key);
    if (turn === undefined) return;
    // Its own turn was too short, by an unknown time.
    if (compareVersion(ballot, turn.ballot) < 0) return this.#addDuration(SLACK * this.#usualTicks + 1);
    this.#addDuration(now - turn.begunAt);
    this.#end(key, turn);
  }

  #addDuration(ticks: number): void {
    const longest = MAX_SHARE * this.#settings.operationTimeoutTicks;
    this.#usualTicks = Math.min(longest, Math.max(ticks, DECAY * this.#usualTicks));
  }

  onTimer(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    const allowedTicks = SLACK * this.#usualTicks + this.#settings.ballotBackoffTicks;
    for (const [key, turn] of [...this.#turns]) {
      if (now - turn.begunAt < allowedTicks) continue;
      this.#addDuration(0);
      this.#end(key, turn);
    }
    this.#schedule(effects);
  }

  /** The first waiting `prepare` begins the next turn, and the others wait again. */
  #end(key: Key, { waiting }: Turn): void {
    this.#turns.delete(key);
    for (const [from, message] of waiting) this.#deliver(from, message);
  }

  #schedule(effects: Effects): void {
    if (this.#isScheduled || this.#turns.size === 0) return;
    this.#isScheduled = true;
    effects.setTimer(TIMERS.turns, this.#settings.ballotBackoffTicks);
  }
}
