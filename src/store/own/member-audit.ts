import type { StateClue } from '../../scenario/own-node.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { StateViolation } from '../facts/run-facts.ts';
import type { Survey } from '../facts/survey.ts';

/** When a node last removed a member, and when it next reported that member as joined. */
interface Removal {
  readonly tick: number;
  rejoinTick?: number;
}

interface Boot {
  readonly restartTick: number | undefined;
  readonly removals: Map<number, Removal>;
  crashTick?: number;
}

/** Checks the members of own nodes once they have had time to settle, and says when a list went wrong. */
export class MemberAudit {
  readonly #lastBoots = new Map<number, Boot>();

  add(event: RareEvent): void {
    if (!('node' in event)) return;
    const { node, tick } = event;
    const boot = this.#lastBoots.get(node);
    if (event.kind === 'host-started')
      this.#lastBoots.set(node, { restartTick: boot && tick, removals: new Map() });
    if (event.kind === 'host-crashed' && boot) boot.crashTick = tick;
    if (event.kind !== 'noted') return;
    if (event.note.kind === 'member-removed') boot?.removals.set(event.note.member, { tick });
    const removal = event.note.kind === 'member-joined' && boot?.removals.get(event.note.member);
    if (removal) removal.rejoinTick ??= tick;
  }

  findWrongMembers({ nodes, rings }: Survey): (StateViolation & StateClue) | undefined {
    const running = new Set<number>(nodes.map(({ id }) => id));
    for (const { members, nodes: holders } of rings) {
      const [observer = 0] = holders;
      const listed = new Set([...members, observer]);
      const member = [...running].find((id) => !listed.has(id)) ?? members.find((id) => !running.has(id));
      if (member !== undefined)
        return running.has(member)
          ? this.#reportMissing(observer, member)
          : this.#reportKept(observer, member);
    }
    return undefined;
  }

  #reportMissing(observer: number, member: number): StateViolation & StateClue {
    const { removals, restartTick } = this.#lastBoots.get(observer) ?? {};
    const removal = removals?.get(member);
    const never =
      restartTick === undefined
        ? 'has never reported it as joined'
        : `has not reported it as joined since its own restart at tick ${restartTick}`;
    const deed = removal
      ? `removed it at tick ${removal.tick}, and has not reported it as joined since`
      : never;
    const why = `node ${member} is running at the end, but node ${observer} ${deed}`;
    return {
      kind: 'a running node is no member',
      member,
      observer,
      why,
      ...(removal && { tick: removal.tick }),
    };
  }

  #reportKept(observer: number, member: number): StateViolation & StateClue {
    const crashTick = this.#lastBoots.get(member)?.crashTick;
    const { tick, rejoinTick = -1 } = this.#lastBoots.get(observer)?.removals.get(member) ?? {};
    const state = crashTick === undefined ? 'has never started' : `has been down since tick ${crashTick}`;
    const deed =
      rejoinTick >= (crashTick ?? 0)
        ? `removed it at tick ${tick}, and reported it as joined again at tick ${rejoinTick}`
        : 'has not removed it in that time';
    const why = `node ${member} ${state}, but node ${observer} ${deed}`;
    return { kind: 'a crashed node stays a member', member, observer, why };
  }
}
