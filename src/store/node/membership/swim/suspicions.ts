import { NO_NODES, type NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { Settings } from '../../settings.ts';
import { suspicionTicks, wantedConfirmations } from './suspicion-ticks.ts';

interface Suspicion {
  /** The number of members when the suspicion began. */
  readonly memberCount: number;
  /** The distinct nodes that suspect the member, in the order in which this node heard of them. */
  readonly accusers: NodeId[];
  startedAt: number;
}

/** Tracks SWIM's open suspicions: who accuses each suspected member, and when its time to refute runs out. */
export class Suspicions {
  readonly #settings: Settings;
  readonly #suspicions = new Map<NodeId, Suspicion>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  begin(member: NodeId, accuser: NodeId, memberCount: number, now: Tick): void {
    this.#suspicions.set(member, { memberCount, accusers: [accuser], startedAt: now });
  }

  /** Adds an accuser. Returns false if it is already listed, or the timeout is already at its minimum. */
  confirm(member: NodeId, accuser: NodeId): boolean {
    const suspicion = this.#suspicions.get(member);
    if (suspicion === undefined || suspicion.accusers.includes(accuser)) return false;
    if (suspicion.accusers.length > wantedConfirmations(this.#settings, suspicion.memberCount)) return false;
    suspicion.accusers.push(accuser);
    return true;
  }

  end(member: NodeId): void {
    this.#suspicions.delete(member);
  }

  getAccusers(member: NodeId): readonly NodeId[] {
    return this.#suspicions.get(member)?.accusers ?? NO_NODES;
  }

  /** Extends all timeouts after this node was paused and could not receive refutations. */
  extendDeadlines(pauseTicks: number): void {
    for (const suspicion of this.#suspicions.values()) suspicion.startedAt += pauseTicks;
  }

  /** Returns the members whose suspicion timeout has expired, in ascending order. */
  findExpired(now: Tick): readonly NodeId[] {
    if (this.#suspicions.size === 0) return NO_NODES;
    return [...this.#suspicions]
      .filter(
        ([, { startedAt, memberCount, accusers }]) =>
          now - startedAt >= suspicionTicks(this.#settings, memberCount, accusers.length - 1),
      )
      .map(([member]) => member)
      .sort((a, b) => a - b);
  }
}
