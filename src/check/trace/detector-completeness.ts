import type { NodeId } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { FaultInterval } from './fault-timeline.ts';
import { FaultTimeline } from './fault-timeline.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface CompletenessOptions {
  /** A node that is down for this long must be removed; shorter absences need not be detected. */
  readonly withinTicks: number;
}

/** Whether one node has another as a member, by its last note about it. */
interface MembershipNote {
  readonly isMember: boolean;
  readonly event: RareEvent;
}

/**
 * A node that crashed and stayed down for at least `withinTicks` is no longer a member, when it restarts or the
 * run ends, according to each node that had it as a member and was up during the whole absence, neither paused
 * nor slow, with a correct clock. A node that lost its disk restarts as a new node, so its old number stays
 * down. Reports the time of each removal, from the crash to the last `member-removed`.
 */
export function checkDetectorCompleteness(trace: TraceIndex, options: CompletenessOptions): Judgement {
  const timeline = new FaultTimeline(trace);
  const absences = timeline.nodes.flatMap((node) =>
    timeline
      .faultsOf(node)
      .filter(({ kind, cause }) => kind === 'down' && cause !== undefined)
      .map((fault) => ({ node, fault, until: Math.min(fault.to, trace.lastTick) }))
      .filter(({ fault, until }) => until - fault.from >= options.withinTicks),
  );
  const ends = absences.map(({ until }) => until);
  const memberships = new MembershipHistory(trace, ends);
  const removalTicks: number[] = [];
  let verdict: Verdict<TraceWitness> =
    absences.length === 0 ? vacuous('no node stayed down long enough') : holds;
  for (const { node, fault, until } of absences) {
    for (const observer of timeline.nodes) {
      if (observer === node || timeline.findFault(observer, fault.from, until) !== undefined) continue;
      const membership = memberships.find(observer, node, until);
      if (membership === undefined) continue;
      if (!membership.isMember) removalTicks.push(Math.max(0, membership.event.tick - fault.from));
      else if (verdict.kind !== 'broken')
        verdict = broken(createWitness(node, observer, fault, membership, until));
    }
  }
  return { verdict, seen: formatRemovalTicks(removalTicks) };
}

function createWitness(
  node: NodeId,
  observer: NodeId,
  { from, cause }: FaultInterval,
  membership: MembershipNote,
  until: number,
): TraceWitness {
  return {
    kind: 'a dead node that is still a member',
    why: `node ${node} was down from tick ${from}, and at tick ${until} node ${observer} still had it as a member`,
    events: [membership.event, ...(cause === undefined ? [] : [cause])].sort((a, b) => a.tick - b.tick),
  };
}

function formatRemovalTicks(removalTicks: readonly number[]): string {
  const sorted = [...removalTicks].sort((a, b) => a - b);
  const max = sorted[sorted.length - 1];
  if (max === undefined) return 'no removals';
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? max;
  return `${count(sorted.length, 'removal')}, at most ${max} ticks, median ${median}`;
}

/** The members of each node, at the end of certain ticks. */
class MembershipHistory {
  /** The last notes by tick, observer and member. */
  readonly #atTick = new Map<number, ReadonlyMap<NodeId, ReadonlyMap<NodeId, MembershipNote>>>();

  constructor(trace: TraceIndex, ticks: readonly number[]) {
    const remainingTicks = [...new Set(ticks)].sort((a, b) => a - b);
    const currentMembers = new Map<NodeId, Map<NodeId, MembershipNote>>();
    const saveUntil = (endTick: number): void => {
      for (let tick = remainingTicks[0]; tick !== undefined && tick < endTick; tick = remainingTicks[0]) {
        this.#atTick.set(
          tick,
          new Map([...currentMembers].map(([observer, members]) => [observer, new Map(members)])),
        );
        remainingTicks.shift();
      }
    };
    for (const { event } of trace.faultAndMemberEvents) {
      saveUntil(event.tick);
      if (event.kind === 'host-started') currentMembers.set(event.node, new Map());
      if (event.kind !== 'noted') continue;
      const { note, node } = event;
      if (note.kind !== 'member-joined' && note.kind !== 'member-removed') continue;
      currentMembers.get(node)?.set(note.member, { isMember: note.kind === 'member-joined', event });
    }
    saveUntil(Infinity);
  }

  /** The last note of `observer` about `node` at the end of this tick; undefined if it had none. */
  find(observer: NodeId, node: NodeId, tick: number): MembershipNote | undefined {
    return this.#atTick.get(tick)?.get(observer)?.get(node);
  }
}
