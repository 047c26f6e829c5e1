<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import type { Key } from '../../core/ids.ts';
import { keyPosition } from '../../core/ring/position.ts';
import type { MenuAction } from '../ring/actions.ts';
import type { Arcs } from '../ring/band-painter.ts';
import { paintArcs } from '../ring/band-painter.ts';
import {
  BAND_RADIUS,
  CENTRE,
  drawBentLine,
  placeBadge,
  placeNodes,
  pointAt,
  positionToAngle,
  SIDE,
} from '../ring/layout.ts';
import { PLACES } from '../ring/placement.ts';
import PlanetShape from '../ring/planet-shape.vue';
import { useRingCanvas } from '../ring/use-ring-canvas.ts';
import ActionMenu from '../shell/action-menu.vue';
import { makeLegible } from '../style/legible.ts';
import { nodeColour, Palette } from '../style/palette.ts';
import '../ring/ring.css';
import type { Card } from './card.ts';

const props = defineProps<{
  cards: readonly Card[];
  arcs: Arcs;
  isChanging: boolean;
  keyShown: string;
  replicas: readonly number[];
  /** The node whose view is shown; undefined: the actual state is shown. */
  chosen: number | undefined;
}>();
const emit = defineEmits<{
  choose: [node: number];
  remove: [node: number];
  signal: [what: 'pause' | 'continue' | 'kill', node: number];
}>();

/** More than one token per node: the nodes are then drawn in the order of their names. */
const MANY_TOKENS = 2;
/** The states of hosts in a simulated run, which are drawn in the same way. */
const LIFE_IN_SIMULATION = { up: 'up', paused: 'paused', gone: 'crashed', starting: 'waiting' } as const;
const palette = new Palette();
const band = ref<HTMLCanvasElement>();

const observer = computed(() => props.cards.find(({ node }) => node === props.chosen && node !== undefined));
const epoch = computed(() => {
  const known = props.cards.flatMap(({ self }) => self?.epoch?.number ?? []);
  return observer.value === undefined ? Math.max(0, ...known) : (observer.value.self?.epoch?.number ?? 0);
});
const up = computed(() => props.cards.filter(({ life }) => life === 'up').length);

/** What the chosen node thinks of another one; without a chosen node, whether anybody suspects it. */
function opinionOf({ node, suspectedBy }: Card): 'alive' | 'suspected' | 'down' | 'unknown' {
  const members = observer.value?.self?.members;
  if (members === undefined) return suspectedBy.length > 0 ? 'suspected' : 'alive';
  return members.find((one) => one.node_id === node)?.status ?? 'unknown';
}

const nodes = computed(() => {
  const ids = props.cards.flatMap(({ node }) => node ?? []).sort((a, b) => a - b);
  return placeNodes(ids, MANY_TOKENS).flatMap((planet) => {
    const card = props.cards.find(({ node }) => node === planet.id);
    if (card === undefined) return [];
    const { part = 'owner', isBehind } = card;
    const life = LIFE_IN_SIMULATION[card.life];
    const place = props.replicas.indexOf(planet.id);
    const opinion = opinionOf(card);
    const words = [`n${planet.id}`, card.life, ...(part === 'owner' ? [] : [part])];
    if (opinion !== 'alive') words.push(opinion);
    if (isBehind) words.push('sees an older ring');
    if (place >= 0) words.push(`${PLACES[place] ?? `replica ${place + 1}`} of ${props.keyShown}`);
    const colour = `var(--${nodeColour(planet.id)})`;
    return { ...planet, card, place, life, opinion, isBehind, colour, label: makeLegible(words.join(', ')) };
  });
});
const star = computed(() =>
  props.keyShown === ''
    ? undefined
    : pointAt(positionToAngle(keyPosition(props.keyShown as Key)), BAND_RADIUS - 14),
);
const links = computed(() =>
  nodes.value.flatMap(({ id, place, x, y }) =>
    star.value === undefined || place < 0 ? [] : [{ id, place, path: drawBentLine(star.value, [x, y]) }],
  ),
);

const { pixel, repaint } = useRingCanvas(band, (pen) => {
  paintArcs(pen, props.arcs, (owner) => palette.of(nodeColour(owner)), props.chosen);
});
watch([() => props.arcs, () => props.chosen], repaint);

const menu = ref<InstanceType<typeof ActionMenu>>();

/** The same actions as on the card of the node. */
function listActions(id: number, { life, part }: Card): readonly MenuAction[] {
  const actions: MenuAction[] = [
    {
      label: props.chosen === id ? 'See the whole cluster' : `See the ring and the keys of n${id}`,
      act: () => emit('choose', id),
    },
  ];
  if (life === 'paused') actions.push({ label: 'Continue', act: () => emit('signal', 'continue', id) });
  if (life === 'up') actions.push({ label: 'Pause', isHarm: true, act: () => emit('signal', 'pause', id) });
  if (life !== 'gone') actions.push({ label: 'Kill …', isHarm: true, act: () => emit('signal', 'kill', id) });
  if (part !== 'leaving') actions.push({ label: 'Remove …', isHarm: true, act: () => emit('remove', id) });
  return actions;
}

function openMenu({ id, card }: { readonly id: number; readonly card: Card }, event: Event) {
  const { right, top } = (event.currentTarget as Element).getBoundingClientRect();
  void menu.value?.open({ x: right + 4, y: top }, `n${id}, ${card.life}`, listActions(id, card));
}
</script>

<template>
  <div class="ring" :style="{ '--pixel': pixel }">
    <canvas ref="band" aria-hidden="true"></canvas>
    <svg :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group" aria-label="The ring">
      <circle class="groove" :cx="CENTRE" :cy="CENTRE" :r="262" />
      <path v-for="link in links" :key="link.id" :d="link.path" class="link" :class="`place-${link.place}`" />
      <g v-if="star" :transform="`translate(${star[0]} ${star[1]})`" class="star"><path d="M0-8L2.2-2.2 8 0 2.2 2.2 0 8-2.2 2.2-8 0-2.2-2.2Z" /></g>
      <g v-for="node in nodes" :key="node.id"><title>{{ node.label }}</title><g class="node" :class="[node.life, node.opinion, { chosen: chosen === node.id }]" :transform="`translate(${node.x} ${node.y})`" role="button" tabindex="0" aria-haspopup="menu" :aria-label="node.label" :data-node="node.id" @click="openMenu(node, $event)" @keydown.enter.prevent="openMenu(node, $event)" @keydown.space.prevent="openMenu(node, $event)">
        <PlanetShape :id="node.id" :angle="node.angle" :radius="node.radius" :life="node.life" :colour="node.colour" />
      </g></g>
      <g v-for="node in nodes" :key="`signs ${node.id}`" class="signs" aria-hidden="true" :transform="`translate(${node.x} ${node.y})`">
        <g v-if="node.place >= 0" class="badge" :transform="`translate(${placeBadge(node, 'top', node.place)})`"><circle /><text dy="0.36em">{{ node.place + 1 }}</text></g>
        <g v-if="node.opinion === 'suspected'" class="badge doubt" :transform="`translate(${-node.radius * 0.78} ${-node.radius * 0.78})`"><circle /><text dy="0.36em">?</text></g>
        <g v-if="node.isBehind" class="badge doubt" :transform="`translate(${-node.radius * 0.78} ${node.radius * 0.78})`"><circle /><text dy="0.36em">≠</text></g>
      </g>
    </svg>
    <div class="centre numbers" aria-hidden="true">
      <span class="label">{{ chosen === undefined ? 'nodes up' : 'as seen by' }}</span>
      <span class="figure">{{ chosen === undefined ? `${up}/${cards.length}` : `n${chosen}` }}</span>
      <span class="sub">ring epoch {{ epoch || '–' }}</span>
      <span v-if="isChanging" class="sub doubt">the ring is changing</span>
    </div>
    <ActionMenu ref="menu" />
  </div>
</template>
