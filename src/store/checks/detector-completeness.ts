import { formatCount } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import { type FaultInterval, FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, type Verdict, vacuous } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { StoreTrace } from './store-trace.ts';

export interface CompletenessOptions {
  /** A node that is down for at least this many ticks must be removed. Shorter outages may go unnoticed. */
  readonly withinTicks: number;
}

/** An observer's latest `member-joined` or `member-removed` note about another node. */
interface MembershipNote {
  readonly isMember: boolean;
  readonly event: RareEvent;
}

/**
 * Checks that the failure detector detects crashes. If a node stays down for at least `withinTicks`, then by
 * the time it restarts or the run ends, every observer that was fault-free throughout must have removed it. A
 * node that loses its disk comes back under a new ID, so its old ID stays down. The summary reports how long
 * removals took.
 */
export function checkDetectorCompleteness(trace: StoreTrace, options: CompletenessOptions): Judgement {
  const timeline = new FaultTimeline(trace);
  const outages = timeline.nodes.flatMap((node) =>
    timeline
      .faultsOf(node)
      // A fault without a cause is the time before the node's first start, which is not a crash.
      .filter(({ kind, cause }) => kind === 'down' && cause !== undefined)
      .map((fault) => ({ node, fault, endTick: Math.min(fault.to, trace.lastTick) }))
      .filter(({ fault, endTick }) => endTick - fault.from >= options.withinTicks),
  );
  const outageEnds = outages.map(({ endTick }) => endTick);
  const memberships = new MembershipHistory(trace, outageEnds);
  const removalDelays: number[] = [];
  let verdict: Verdict<TraceWitness> | undefined;
  for (const { node, fault, endTick } of outages) {
    for (const observer of timeline.nodes) {
      if (observer === node || timeline.findFault(observer, fault.from, endTick) !== undefined) continue;
      const membership = memberships.find(observer, node, endTick);
      // The observer never knew the node, so it has nothing to remove.
      if (membership === undefined) continue;
      // A removal before the crash counts as a delay of 0.
      if (!membership.isMember) removalDelays.push(Math.max(0, membership.event.tick - fault.from));
      else verdict ??= broken(createWitness(node, observer, fault, membership, endTick));
    }
  }
  if (outages.length === 0)
    verdict = vacuous(`no node stayed down for ${formatCount(options.withinTicks, 'tick')}`);
  verdict ??=
    removalDelays.length > 0 ? holds : vacuous('no node without faults had a failed one as a member');
  return { verdict, seen: formatRemovalDelays(removalDelays) };
}

function createWitness(
  node: NodeId,
  observer: NodeId,
  { from, cause }: FaultInterval,
  membership: MembershipNote,
  endTick: number,
): TraceWitness {
  return {
    kind: 'a dead node that is still a member',
    why: `node ${node} was down from tick ${from}, and at tick ${endTick} node ${observer} still had it as a member`,
    events: [membership.event, ...(cause === undefined ? [] : [cause])].sort((a, b) => a.tick - b.tick),
  };
}

function formatRemovalDelays(removalDelays: readonly number[]): string {
  const sorted = [...removalDelays].sort((a, b) => a - b);
  const max = sorted[sorted.length - 1];
  if (max === undefined) return 'no removals';
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? max;
  return `${formatCount(sorted.length, 'removal')}, at most ${max} ticks, median ${median}`;
}

/** Snapshots of every node's member list, taken at the end of selected ticks. */
class MembershipHistory {
  /** The latest note, by tick, observer and member. */
  readonly #snapshots = new Map<number, ReadonlyMap<NodeId, ReadonlyMap<NodeId, MembershipNote>>>();

  constructor(trace: StoreTrace, ticks: readonly number[]) {
    const remainingTicks = [...new Set(ticks)].sort((a, b) => a - b);
    const currentMembers = new Map<NodeId, Map<NodeId, MembershipNote>>();
    const takeSnapshotsBefore = (endTick: number): void => {
      for (let tick = remainingTicks[0]; tick !== undefined && tick < endTick; tick = remainingTicks[0]) {
        this.#snapshots.set(
          tick,
          new Map([...currentMembers].map(([observer, members]) => [observer, new Map(members)])),
        );
        remainingTicks.shift();
      }
    };
    for (const { event } of trace.faultAndMemberEvents) {
      takeSnapshotsBefore(event.tick);
      // A node starts with an empty member list, even after a restart.
      if (event.kind === 'host-started') currentMembers.set(event.node, new Map());
      if (event.kind !== 'noted') continue;
      const { note, node } = event;
      if (note.kind !== 'member-joined' && note.kind !== 'member-removed') continue;
      currentMembers.get(node)?.set(note.member, { isMember: note.kind === 'member-joined', event });
    }
    takeSnapshotsBefore(Infinity);
  }

  /** Returns the observer's latest note about `node` as of `tick`, which must be a selected tick. */
  find(observer: NodeId, node: NodeId, tick: number): MembershipNote | undefined {
    return this.#snapshots.get(tick)?.get(observer)?.get(node);
  }
}
