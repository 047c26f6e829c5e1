import { computed, type Ref } from 'vue';
import { getNodeName } from '../../runner/report/recording/playback.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { type Branch, getWorldAt } from '../branches/branch.ts';
import type { Player } from '../player/player.ts';
import { makeLegible } from '../style/legible.ts';
import { hostColorName } from '../style/palette.ts';
import {
  countOpinions,
  describeHostFaults,
  getOpinion,
  listCurrentNodes,
  OPINION,
} from '../world/world-state.ts';
import type { DrawnNode } from './drawn-node.ts';
import { type PlacedNode, placeNodes } from './layout.ts';
import { formatReplicaRole, KeyPlacements } from './placement.ts';
import { useNamedReplicas } from './use-named-replicas.ts';
import { compareRingViews, findViewerRow, getRingView } from './views.ts';

/** Smaller nodes get no warning badge, which would cover them. */
const MIN_WARNING_RADIUS = 10;

interface SimulatedNode extends DrawnNode {
  /** Whether the host's state differs in the compared run. */
  readonly differs: boolean;
  /** The index of the host's side in the latest partition that it is part of. */
  readonly partitionSide: number | undefined;
}

/**
 * Computes what `ring-view.vue` draws of a run (`branch`) at the playback time. A node's "row" is its index
 * in the arrays of `world`, the state of all nodes and links.
 */
export function useRingState(
  player: Player,
  runs: { readonly branch: Branch; readonly comparedBranch?: Branch | undefined },
) {
  const ringPlan = computed(() => runs.branch.playback.ring);
  const rows = computed(() => runs.branch.timeline.rows);
  const hostCount = computed(() => runs.branch.playback.outcome.hosts);
  const world = computed(() => getWorldAt(runs.branch, player.time.value));
  const nodeIds = computed<readonly number[]>((previousIds) => {
    const ids = listCurrentNodes(world.value, rows.value, hostCount.value);
    // Reusing the array avoids recomputing the layout.
    return `${ids}` === `${previousIds}` ? (previousIds ?? ids) : ids;
  });
  /** The positions of an own node's ring are only known if it uses the built-in one. */
  const hasPositions = computed(() => {
    const { outcome, ownNode } = runs.branch.playback;
    return outcome.facts ? !outcome.facts.hasOtherRing : !ownNode;
  });
  const placedNodes = computed(() =>
    placeNodes(
      nodeIds.value,
      hasPositions.value && ringPlan.value.tokensPerNode === 1 ? 'by-token' : 'evenly',
    ),
  );
  const ringViews = computed(() => compareRingViews(world.value, rows.value, ringPlan.value));
  /** The row of the selected node, whose view of the cluster is displayed; -1 if there is none or it is down. */
  const selectedRow = computed(() => findViewerRow(world.value, rows.value, player.selectedNode.value));
  const displayedRing = computed(() =>
    selectedRow.value < 0
      ? ringViews.value.mostCommon
      : getRingView(world.value, rows.value, ringPlan.value, selectedRow.value),
  );
  const placements = computed(() => new KeyPlacements(ringPlan.value));
  const namedReplicas = useNamedReplicas(player, () => runs.branch);
  const replicas = computed(() => {
    if (namedReplicas.value !== undefined) return namedReplicas.value;
    const [key, ring] = [player.selectedKey.value, displayedRing.value];
    return key === undefined || ring === undefined ? [] : placements.value.findReplicas(key, ring);
  });
  const partitions = computed(() => world.value.linkFaults.filter(({ groups }) => groups.length > 1));
  const sideByHost = computed(
    () =>
      new Map(
        partitions.value.flatMap(({ groups }) =>
          groups.flatMap((hosts, side) => hosts.map((host) => [host, side] as const)),
        ),
      ),
  );
  const differingHosts = computed(() => findDifferingHosts(runs.branch, runs.comparedBranch, player.time));

  function createNode(placedNode: PlacedNode): SimulatedNode {
    const { id, radius } = placedNode;
    const [row, host] = [rows.value.rowOf(id), hostNumber(id, hostCount.value)];
    const name = getNodeName(runs.branch.playback, id);
    const nodeState = world.value.nodeStates[row] ?? 'waiting';
    const { otherCount, knowingCount, suspectingCount } = countOpinions(world.value, row);
    const hasSelection = selectedRow.value >= 0;
    const isSelected = player.selectedNode.value === id;
    const opinion =
      hasSelection && !isSelected ? getOpinion(world.value, selectedRow.value, row) : OPINION.member;
    // Without a selected node, the suspicion of any node counts.
    const isSuspected = hasSelection ? opinion === OPINION.suspected : suspectingCount > 0;
    const replicaIndex = replicas.value.indexOf(id);
    const hasOtherRing = ringViews.value.dissentingRows.has(row);
    const differs = differingHosts.value.has(host);
    const faults = describeHostFaults(world.value, row);
    const remarks = [name, nodeState];
    if (replicaIndex >= 0) remarks.push(`${formatReplicaRole(replicaIndex)} of ${player.selectedKey.value}`);
    if (suspectingCount > 0) remarks.push(`suspected by ${suspectingCount}`);
    if (hasOtherRing) remarks.push('its ring differs from the majority');
    if (differs) remarks.push('differs in the compared run');
    const isMarked = player.markedNodes.value.includes(id);
    if (isMarked) remarks.push('part of the failure');
    const fitsWarning = radius >= MIN_WARNING_RADIUS;
    return {
      ...placedNode,
      name,
      description: makeLegible([...remarks, ...faults].join(', ')),
      nodeState,
      color: `var(--${hostColorName(host)})`,
      classes: {
        selected: isSelected,
        marked: isMarked,
        suspected: isSuspected,
        unknown: opinion === OPINION.unknown,
        replica: replicaIndex >= 0,
      },
      replicaIndex,
      knownFraction: otherCount === 0 ? 0 : knowingCount / otherCount,
      warnings: {
        isSuspected: fitsWarning && isSuspected && !hasSelection && nodeState !== 'crashed',
        hasOtherRing: fitsWarning && hasOtherRing,
        hasFault: faults.length > 0,
      },
      differs,
      partitionSide: sideByHost.value.get(host),
    };
  }

  return {
    world,
    hasPositions,
    placedNodes,
    nodes: computed(() => placedNodes.value.map(createNode)),
    displayedRing,
    /** The ID of the node whose view is displayed. */
    viewer: computed(() => rows.value.ids[selectedRow.value]),
    partitions,
  };
}

/** Returns the numbers of the hosts whose state or faults differ between two runs. */
function findDifferingHosts(
  branch: Branch,
  other: Branch | undefined,
  time: Ref<number>,
): ReadonlySet<number> {
  if (other === undefined) return new Set();
  const otherSummaries = summarizeHosts(other, time.value);
  return new Set(
    [...summarizeHosts(branch, time.value)].flatMap(([host, summary]) =>
      otherSummaries.get(host) === summary ? [] : host,
    ),
  );
}

function summarizeHosts(branch: Branch, time: number): ReadonlyMap<number, string> {
  const [world, { rows }, hostCount] = [
    getWorldAt(branch, time),
    branch.timeline,
    branch.playback.outcome.hosts,
  ];
  return new Map(
    listCurrentNodes(world, rows, hostCount).map((id) => {
      const row = rows.rowOf(id);
      return [hostNumber(id, hostCount), `${world.nodeStates[row]} ${describeHostFaults(world, row)}`];
    }),
  );
}
