<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { Branch } from '../branches/branch.ts';
import { usePlayer } from '../player/player.ts';
import ActionMenu from '../shell/action-menu.vue';
import { makeLegible } from '../style/legible.ts';
import { nodeColour, Palette } from '../style/palette.ts';
import type { NodeRows } from '../world/node-rows.ts';
import type { WorldState } from '../world/world-state.ts';
import { countOpinions, presentNodes } from '../world/world-state.ts';
import { nodeActions, packetActions } from './actions.ts';
import { paintBand } from './band-painter.ts';
import { BAND_RADIUS, CENTRE, drawBentLine, placeBadge, placeNodes, pointAt, SIDE } from './layout.ts';
import { nearestPacket, packetsAt, paintPackets } from './packets.ts';
import { KeyPlacements, PLACES } from './placement.ts';
import PlanetShape from './planet-shape.vue';
import { useRingCanvas } from './use-ring-canvas.ts';
import { compareRingViews, getRingView } from './views.ts';
import './ring.css';

const props = defineProps<{
  branch: Branch;
  /** The run to compare with. Differences are marked. */
  other?: Branch | undefined;
}>();

const player = usePlayer();
const nameOf = (id: number): string => getNodeName(props.branch.playback, id);
const palette = new Palette();
const band = ref<HTMLCanvasElement>();
const packets = ref<HTMLCanvasElement>();

const plan = computed(() => props.branch.playback.ring);
const rows = computed(() => props.branch.timeline.rows);
const at = computed(() => props.branch.times.eventsAt(player.time.value));
const state = computed(() => props.branch.timeline.at(at.value));
const hosts = computed(() => props.branch.playback.outcome.hosts);

/** The node that runs on each host now. */
const shown = computed<readonly number[]>((before) => {
  const ids = presentNodes(state.value, rows.value, hosts.value);
  // Reusing the array avoids recomputing the layout.
  return `${ids}` === `${before}` ? (before ?? ids) : ids;
});
const placedNodes = computed(() => placeNodes(shown.value, plan.value.tokensPerNode));
const placedNodeById = computed(() => new Map(placedNodes.value.map((planet) => [planet.id, planet])));
const ringViews = computed(() => compareRingViews(state.value, rows.value, plan.value));
const observer = computed(() =>
  player.selectedNode.value === undefined ? -1 : rows.value.rowOf(player.selectedNode.value),
);
const seen = computed(() =>
  observer.value >= 0
    ? getRingView(state.value, rows.value, plan.value, observer.value)
    : ringViews.value.usual,
);
const placements = computed(() => new KeyPlacements(plan.value));
const placed = computed(() =>
  player.key.value === undefined || seen.value === undefined
    ? undefined
    : placements.value.find(player.key.value, seen.value),
);

/** The hosts whose state differs in the compared run. */
const changedHosts = computed(() => {
  const { other } = props;
  if (other === undefined) return new Set<number>();
  const otherHosts = describeHosts(
    other.timeline.at(other.times.eventsAt(player.time.value)),
    other.timeline.rows,
  );
  const shownHosts = describeHosts(state.value, rows.value);
  return new Set([...shownHosts].flatMap(([host, words]) => (otherHosts.get(host) === words ? [] : [host])));
});

/** Formats the state of each host, to compare it. */
function describeHosts(world: WorldState, hostRows: NodeRows): ReadonlyMap<number, string> {
  return new Map(
    presentNodes(world, hostRows, hosts.value).map((id) => {
      const row = hostRows.rowOf(id);
      const words = [world.lives[row], world.clocks[row], world.disks[row], world.slowBy[row]].join();
      return [hostNumber(id, hosts.value), words];
    }),
  );
}

const nodes = computed(() =>
  placedNodes.value.map((planet) => {
    const row = rows.value.rowOf(planet.id);
    const { count } = rows.value;
    const opinions = state.value.opinions;
    const { others, knowing, suspecting } = countOpinions(state.value, row);
    const life = state.value.lives[row] ?? 'waiting';
    const opinion =
      observer.value >= 0 && observer.value !== row ? (opinions[observer.value * count + row] ?? 0) : 1;
    const place = placed.value?.replicas.indexOf(planet.id as never) ?? -1;
    return {
      ...planet,
      life,
      opinion,
      suspecting,
      place,
      knows: others === 0 ? 0 : knowing / others,
      stale: ringViews.value.stale.has(row),
      colour: `var(--${nodeColour(hostNumber(planet.id, hosts.value))})`,
      troubles: [
        ...(state.value.clocks[row] ? [`clock: ${state.value.clocks[row]}`] : []),
        ...(state.value.disks[row] ? [`disk: ${state.value.disks[row]}`] : []),
        ...(state.value.slowBy[row] ? [`slow by ${state.value.slowBy[row]}`] : []),
      ],
    };
  }),
);

/** Smaller nodes have no badges, which would cover them. Their halo has the same meaning. */
const MIN_BADGE_RADIUS = 10;

type DrawnNode = (typeof nodes.value)[number];

function describeNode(node: DrawnNode): string {
  const words = [nameOf(node.id), node.life];
  if (node.place >= 0)
    words.push(`${PLACES[node.place] ?? `replica ${node.place + 1}`} of ${player.key.value}`);
  if (node.suspecting > 0) words.push(`suspected by ${node.suspecting}`);
  if (node.stale) words.push('sees another ring than most');
  if (changedHosts.value.has(hostNumber(node.id, hosts.value))) words.push('not so in the run beside');
  return makeLegible([...words, ...node.troubles].join(', '));
}

const cuts = computed(() => state.value.faults.filter(({ groups }) => groups.length > 1));
/** The group of each host in a partition, for the line around it. */
const groupOf = computed(() => {
  const groupByHost = new Map<number, number>();
  for (const { groups } of cuts.value)
    groups.forEach((group, nth) => {
      for (const host of group) groupByHost.set(host, nth);
    });
  return groupByHost;
});

const links = computed(() => {
  const key = placed.value;
  if (key === undefined) return [];
  return key.replicas.flatMap((id, nth) => {
    const planet = placedNodeById.value.get(id);
    if (planet === undefined) return [];
    return [{ id, nth, path: drawBentLine(pointAt(key.angle, BAND_RADIUS - 14), [planet.x, planet.y]) }];
  });
});
const star = computed(() =>
  placed.value === undefined ? undefined : pointAt(placed.value.angle, BAND_RADIUS - 14),
);

const bandCanvas = useRingCanvas(band, (pen) => {
  paintBand(pen, seen.value?.members ?? [], plan.value, palette, player.selectedNode.value);
});
watch([() => seen.value?.fingerprint, player.selectedNode, () => props.branch], bandCanvas.repaint);

const flying = computed(() =>
  packetsAt(props.branch, placedNodeById.value, { time: player.time.value, at: at.value }),
);
const packetCanvas = useRingCanvas(packets, (pen) => {
  paintPackets(pen, flying.value, palette);
});
watch(flying, packetCanvas.repaint);

const menu = ref<InstanceType<typeof ActionMenu>>();
/** The distance within which a click selects a packet. Unit: pixels of the drawing. */
const MAX_PACKET_DISTANCE = 16;

function openMenu({ id, life }: DrawnNode, event: Event) {
  player.isPlaying.value = false;
  const { right, top } = (event.currentTarget as Element).getBoundingClientRect();
  const title = `${nameOf(id)}, ${life}, at tick ${player.tick.value}`;
  void menu.value?.open({ x: right + 4, y: top }, title, nodeActions(player, props.branch, id, life));
}

/** A click beside the nodes opens the menu of the packet there, if there is one. */
async function pressRing(event: MouseEvent) {
  const { left, top, width } = (event.currentTarget as Element).getBoundingClientRect();
  const scale = SIDE / width;
  const point = [(event.clientX - left) * scale, (event.clientY - top) * scale] as const;
  const packet = nearestPacket(flying.value, point, MAX_PACKET_DISTANCE);
  if (packet === undefined) return;
  player.isPlaying.value = false;
  const { run } = props.branch;
  const [words = ''] = await player.runSource.ask('words', run, packet.sent, packet.sent + 1);
  const actions = packetActions(player, props.branch, packet.sent);
  await menu.value?.open({ x: event.clientX + 8, y: event.clientY }, words, actions);
}
</script>

<template>
  <div class="ring-box"><div class="ring" :style="{ '--pixel': bandCanvas.pixel.value }">
    <canvas ref="band" aria-hidden="true"></canvas>
    <svg :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group" :aria-label="`The ring at tick ${player.tick.value}`" @click="pressRing">
      <circle class="groove" :cx="CENTRE" :cy="CENTRE" :r="262" />
      <circle class="groove" :cx="CENTRE" :cy="CENTRE" :r="BAND_RADIUS - 8" />
      <circle class="groove" :cx="CENTRE" :cy="CENTRE" :r="BAND_RADIUS + 8" />
      <g v-for="node in nodes" :key="`token ${node.id}`">
        <line
          v-if="node.token !== undefined"
          class="leader"
          :x1="pointAt(node.token, BAND_RADIUS + 8)[0]" :y1="pointAt(node.token, BAND_RADIUS + 8)[1]"
          :x2="node.x" :y2="node.y"
        />
      </g>
      <path v-for="link in links" :key="link.id" :d="link.path" class="link" :class="`place-${link.nth}`" />
      <g v-if="star" :transform="`translate(${star[0]} ${star[1]})`" class="star">
        <path d="M0-8L2.2-2.2 8 0 2.2 2.2 0 8-2.2 2.2-8 0-2.2-2.2Z" />
      </g>
      <g v-for="node in nodes" :key="node.id"><title>{{ describeNode(node) }}</title><g
        class="node"
        :class="[node.life, { chosen: player.selectedNode.value === node.id, differs: changedHosts.has(hostNumber(node.id, hosts)), suspected: node.opinion === 2 || (observer < 0 && node.suspecting > 0), unknown: node.opinion === 0, replica: node.place >= 0}]"
        :transform="`translate(${node.x} ${node.y})`"
        role="button"
        tabindex="0"
        aria-haspopup="menu"
        :aria-label="describeNode(node)"
        :data-node="node.id"
        @click.stop="openMenu(node, $event)"
        @keydown.enter.prevent="openMenu(node, $event)"
        @keydown.space.prevent.stop="openMenu(node, $event)"
      >
        <circle v-if="groupOf.has(hostNumber(node.id, hosts))" :r="node.radius + 10" class="island" :class="`group-${(groupOf.get(hostNumber(node.id, hosts)) ?? 0) % 3}`" />
        <circle v-if="changedHosts.has(hostNumber(node.id, hosts))" :r="node.radius + 12" class="difference" />
        <PlanetShape :id="node.id" :name="nameOf(node.id)" :angle="node.angle" :radius="node.radius" :life="node.life" :colour="node.colour" :knows="node.knows" />
      </g></g>
      <g v-for="node in nodes" :key="`signs ${node.id}`" class="signs" aria-hidden="true" :transform="`translate(${node.x} ${node.y})`">
        <g v-if="node.place >= 0" class="badge" :transform="`translate(${placeBadge(node, 'top', node.place)})`">
          <circle /><text dy="0.36em">{{ node.place + 1 }}</text>
        </g>
        <g v-if="observer < 0 && node.suspecting > 0 && node.life !== 'crashed' && node.radius >= MIN_BADGE_RADIUS" class="badge doubt" :transform="`translate(${-node.radius * 0.78} ${-node.radius * 0.78})`">
          <circle /><text dy="0.36em">?</text>
        </g>
        <g v-if="node.stale && node.radius >= MIN_BADGE_RADIUS" class="badge doubt" :transform="`translate(${-node.radius * 0.78} ${node.radius * 0.78})`">
          <circle /><text dy="0.36em">≠</text>
        </g>
        <g v-if="node.troubles.length > 0" class="badge trouble" :transform="`translate(${placeBadge(node, 'bottom', node.place + 1)})`">
          <circle /><text dy="0.36em">!</text>
        </g>
      </g>
    </svg>
    <canvas ref="packets" aria-hidden="true"></canvas>
    <div class="centre numbers" aria-hidden="true">
      <span class="label">tick</span>
      <span class="figure">{{ player.tick.value }}</span>
      <span v-if="seen?.epoch !== undefined" class="sub">epoch {{ seen.epoch }}</span>
      <span class="sub">{{ observer >= 0 ? `as ${nameOf(player.selectedNode.value ?? 0)} sees it` : `${nodes.filter((n) => n.life === 'up').length} of ${hosts} up` }}</span>
      <span v-if="state.loss" class="sub trouble">loses {{ state.loss }}</span>
      <span v-if="cuts.length > 0" class="sub trouble">partition</span>
    </div>
  </div><ActionMenu ref="menu" /></div>
</template>

<style scoped>
.difference { fill: none; stroke: var(--brass); stroke-width: 3; }
.leader { stroke: var(--line-strong); stroke-width: 1; }
.island { fill: none; stroke-width: 2; stroke-dasharray: 2 5; stroke-linecap: round; }
.group-0 { stroke: var(--bad); }
.group-1 { stroke: var(--node-0); }
.group-2 { stroke: var(--node-4); }
</style>
