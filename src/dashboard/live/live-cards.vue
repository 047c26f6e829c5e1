<script setup lang="ts">
import { computed } from 'vue';
import { PLACES } from '../ring/placement.ts';
import { nodeColour } from '../style/palette.ts';
import type { Card } from './card.ts';
import type { KnownRecord } from './known-records.ts';
import type { Rates } from './request-rates.ts';

const props = defineProps<{
  cards: readonly Card[];
  rates: ReadonlyMap<string, Rates>;
  keyShown: string;
  replicas: readonly number[];
  records: ReadonlyMap<number, KnownRecord>;
  chosen: number | undefined;
}>();
const emit = defineEmits<{
  choose: [node: number];
  remove: [node: number];
  signal: [what: 'pause' | 'continue' | 'kill', node: number];
}>();

const maxKeys = computed(() => Math.max(1, ...props.cards.map(({ self }) => self?.keys ?? 0)));
const holders = computed(
  () => new Set([...props.records].flatMap(([id, { record }]) => (record?.value === undefined ? [] : [id]))),
);

const shown = computed(() =>
  props.cards.map((card) => {
    const { node, self, address } = card;
    const rates = props.rates.get(address);
    const place = node === undefined ? -1 : props.replicas.indexOf(node);
    return {
      ...card,
      holds: node !== undefined && holders.value.has(node),
      place: place < 0 ? '' : (PLACES[place] ?? 'replica'),
      colour: node === undefined ? 'var(--line)' : `var(--${nodeColour(node)})`,
      fill: `${((self?.keys ?? 0) / maxKeys.value) * 100}%`,
      figures: [
        [count(self?.keys), self?.keys === 1 ? 'key' : 'keys'],
        [card.share === undefined ? '–' : `${(card.share * 100).toFixed(1)} %`, 'of ring'],
        [count(self?.copies), 'cached'],
        [count(self?.hints), self?.hints === 1 ? 'hint' : 'hints'],
        [rate(rates?.reads), 'reads/s'],
        [rate(rates?.writes), 'writes/s'],
      ],
      problems: describeProblems(card),
    };
  }),
);

const count = (value: number | undefined) => value?.toLocaleString('en') ?? '–';
const rate = (value: number | undefined) => (value === undefined ? '–' : value.toFixed(value < 10 ? 1 : 0));

/** Describes what needs attention. */
function describeProblems({ part, suspectedBy, isBehind, life, starts }: Card): string {
  return [
    ...(part === undefined || part === 'owner' ? [] : [part]),
    ...(suspectedBy.length === 0 ? [] : [`suspected by ${suspectedBy.map((id) => `n${id}`).join(', ')}`]),
    ...(isBehind ? ['sees an older ring'] : []),
    ...(life === 'up' && starts > 1 ? [`started ${starts} times`] : []),
  ].join('; ');
}
</script>

<template>
  <ul class="cards" aria-label="Nodes">
    <li v-for="card in shown" :key="card.address" :class="card.life" :data-card="card.node" :data-life="card.life" :data-holds="card.holds">
      <button type="button" class="face" :disabled="card.node === undefined" :aria-pressed="chosen === card.node && card.node !== undefined" :title="card.node === undefined ? undefined : `Show the ring and the keys of n${card.node}`" @click="card.node !== undefined && emit('choose', card.node)">
        <span class="top"><i :style="{ background: card.colour }"></i><b>{{ card.node === undefined ? 'new node' : `n${card.node}` }}</b><span v-if="card.place" class="place">{{ card.place }}</span><span class="life small">{{ card.life }}</span></span>
        <span class="bar" aria-hidden="true"><i :style="{ width: card.fill, background: card.colour }"></i></span>
        <span class="figures small numbers"><span v-for="[figure, what] in card.figures" :key="what"><b>{{ figure }}</b> {{ what }}</span></span>
        <span class="small numbers muted">{{ card.address }}<span v-if="card.pid !== undefined" class="pid"> · pid {{ card.pid }}</span></span>
        <span v-if="card.problems" class="small doubt">{{ card.problems }}</span>
      </button>
      <span v-if="card.node !== undefined" class="buttons small">
        <button v-if="card.life === 'paused'" type="button" class="quiet" :aria-label="`Continue n${card.node}`" title="Resumes its process" @click="emit('signal', 'continue', card.node)">Continue</button>
        <button v-else type="button" class="quiet" :disabled="card.life !== 'up'" :aria-label="`Pause n${card.node}`" title="Pauses its process; the others get no reply" @click="emit('signal', 'pause', card.node)">Pause</button>
        <button type="button" class="quiet" :disabled="card.pid === undefined || card.life === 'gone'" :aria-label="`Kill n${card.node}`" title="Ends its process as a power cut would; it is started again" @click="emit('signal', 'kill', card.node)">Kill</button>
        <button type="button" class="quiet" :disabled="card.part === 'leaving'" :aria-label="`Remove n${card.node}`" title="It hands over what it has, and leaves for good" @click="emit('remove', card.node)">Remove</button>
      </span>
    </li>
  </ul>
</template>

<style scoped>
.cards { list-style: none; margin: 0; padding: 0; display: grid; grid-template-columns: repeat(auto-fit, minmax(210px, 1fr)); gap: 0.6rem; }
li { display: grid; grid-template-rows: 1fr auto; border: 1px solid var(--line); border-radius: 10px; background: var(--surface); overflow: hidden; }
li.gone { border-color: var(--bad); border-style: dashed; }
li.paused { border-color: var(--doubt); border-style: dashed; }
.face { text-align: left; border: 0; border-radius: 0; background: none; display: grid; align-content: start; gap: 0.35rem; padding: 0.7rem 0.8rem 0.4rem; }
.face:hover:not(:disabled) { background: var(--raised); }
.face:disabled { opacity: 1; }
.face[aria-pressed="true"] { background: color-mix(in srgb, var(--brass) 13%, var(--surface)); }
.top { display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.45rem; }
.top i { width: 12px; height: 12px; border-radius: 50%; }
.place { color: var(--brass); font-weight: 600; font-size: 0.75rem; }
.life { margin-left: auto; color: var(--good); }
.gone .life { color: var(--bad); font-weight: 600; }
.paused .life { color: var(--doubt); font-weight: 600; }
.starting .life { color: var(--muted); }
.bar { height: 3px; border-radius: 2px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; transition: width var(--slow); }
.figures { display: grid; grid-template-columns: 1fr 1fr; gap: 0 0.6rem; color: var(--soft); }
.figures b { color: var(--ink); }
.doubt { color: var(--doubt); }
.buttons { display: flex; padding: 0.1rem 0.3rem 0.3rem; }
.buttons button { min-height: 30px; padding: 0 0.5rem; color: var(--soft); }
.buttons button:hover:not(:disabled) { color: var(--ink); }
@media (max-width: 480px) {
  .cards { grid-template-columns: 1fr 1fr; }
  .face { padding: 0.6rem 0.6rem 0.3rem; }
  .figures { grid-template-columns: 1fr; }
  .pid { display: none; }
  .buttons button { padding: 0 0.35rem; }
}
</style>
