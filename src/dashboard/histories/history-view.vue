<script setup lang="ts">
import { computed, onMounted, ref, watch } from 'vue';
import type { HistoryBar, HistoryReport } from '../../report/terminal/history-report.ts';
import { makeLegible } from '../style/legible.ts';
import LegibleText from '../style/legible-text.vue';
import CycleGraph from './cycle-graph.vue';

const props = defineProps<{
  history: HistoryReport;
  /** Whether the page also has a run, to go back to. */
  canClose?: boolean;
}>();
const emit = defineEmits<{ close: [] }>();

const box = ref<HTMLElement>();
const ROW_HEIGHT_PX = 34;
const CHARACTER_WIDTH_PX = 6.4;
const EVENT_WIDTH_PX = { min: 30, max: 130 };

const processes = computed(() => [...new Set(props.history.bars.map(({ process }) => process))]);
const events = computed(
  () => props.history.bars.reduce((last, { from, to = 0 }) => Math.max(last, from, to), 0) + 2,
);
/** The width of an event, so that most operations have room for their text. */
const step = computed(() => {
  const lengths = props.history.bars.map(({ text }) => text.length).sort((a, b) => a - b);
  // Use the 80th percentile of the label lengths.
  const usualLength = lengths[Math.floor(lengths.length * 0.8)] ?? 0;
  return Math.min(EVENT_WIDTH_PX.max, Math.max(EVENT_WIDTH_PX.min, usualLength * CHARACTER_WIDTH_PX + 18));
});
const proof = computed(() =>
  props.history.bars.filter((bar) => bar.proof !== undefined).sort((a, b) => (a.proof ?? 0) - (b.proof ?? 0)),
);
const isTransaction = computed(() => props.history.cycle.length > 0);
const nameOf = ({ proof: nth }: HistoryBar): string => (isTransaction.value ? `T${(nth ?? 0) + 1} ` : '');

function placeOf(bar: HistoryBar) {
  const width = ((bar.to ?? events.value - 1) - bar.from) * step.value - 4;
  return {
    left: `${bar.from * step.value}px`,
    top: `${processes.value.indexOf(bar.process) * ROW_HEIGHT_PX}px`,
    width: `${Math.max(step.value - 4, width)}px`,
  };
}

const words = (bar: HistoryBar): string => {
  const maxCharacters = Math.floor(
    (((bar.to ?? events.value - 1) - bar.from) * step.value - 12) / CHARACTER_WIDTH_PX,
  );
  const text = bar.proof === undefined ? bar.text : nameOf(bar) + bar.text;
  return text.length <= maxCharacters
    ? text
    : maxCharacters < 3
      ? ''
      : `${text.slice(0, maxCharacters - 1)}…`;
};

/** Scrolls to an operation; by default to the last one of the proof, which contradicts the others. */
function jump(bar: HistoryBar | undefined = proof.value.at(-1)) {
  if (bar === undefined || box.value === undefined) return;
  box.value.scrollTo({ left: bar.from * step.value - box.value.clientWidth / 3, behavior: 'smooth' });
  document.getElementById(`bar-${bar.from}`)?.focus({ preventScroll: true });
}
onMounted(() => jump());
watch(
  () => props.history,
  () => requestAnimationFrame(() => jump()),
);
</script>

<template>
  <section class="history" aria-label="History" data-history>
    <h1><span class="verdict" :class="history.verdict">{{ history.verdict }}:</span> <LegibleText :text="history.why" /></h1>
    <div class="acts">
      <button v-if="proof.length > 0" type="button" class="primary" data-jump @click="jump()">Jump to the error</button>
      <button v-if="canClose" type="button" @click="emit('close')">Back to the run</button>
      <span class="small muted"><LegibleText :text="history.name" />: {{ history.operations.toLocaleString('en') }} operations on {{ history.keys.toLocaleString('en') }} {{ history.keys === 1 ? 'key' : 'keys' }}, model {{ history.model }}<template v-if="history.bars.length < history.operations">; {{ history.bars.length }} of them are drawn</template></span>
    </div>
    <div class="bars panel">
      <ol class="names small" aria-hidden="true"><li v-for="process in processes" :key="process"><LegibleText :text="process" /></li></ol>
      <div ref="box" class="box" tabindex="0" role="region" aria-label="Operations in the order of events">
        <div class="drawn" :style="{ width: `${events * step}px`, height: `${processes.length * ROW_HEIGHT_PX}px` }">
          <button v-for="bar in history.bars" :id="`bar-${bar.from}`" :key="bar.from" type="button" class="bar small" :class="[bar.outcome, { proof: bar.proof !== undefined }]" :style="placeOf(bar)" :title="makeLegible(`${bar.text}: ${bar.outcome}, ${bar.place}`)" :aria-label="`${bar.text}: ${bar.outcome}, ${bar.place}`" tabindex="-1"><LegibleText :text="words(bar)" /></button>
        </div>
      </div>
    </div>
    <div v-if="proof.length > 0" class="proof">
      <section class="panel" aria-label="Operations that contradict each other">
        <h2>Operations that contradict each other</h2>
        <ol><li v-for="bar in proof" :key="bar.from"><button type="button" class="quiet" data-proof @click="jump(bar)"><span class="small muted numbers">{{ bar.place }}</span><span><b v-if="isTransaction">{{ nameOf(bar) }}</b><LegibleText class="mono" :text="bar.text" /> <span class="small muted">process <LegibleText :text="bar.process" />, {{ bar.outcome }}</span></span></button></li></ol>
      </section>
      <CycleGraph v-if="isTransaction" class="panel" :steps="history.cycle" />
    </div>
    <p v-for="note in history.notes" :key="note" class="small muted">note: {{ note }}</p>
  </section>
</template>

<style scoped>
.history { display: grid; gap: 0.9rem; align-content: start; min-height: 0; overflow: auto; }
h1 { font: 400 clamp(1.15rem, 0.95rem + 0.75vw, 1.6rem) / 1.3 var(--serif); overflow-wrap: anywhere; max-width: 90ch; }
.verdict { font-weight: 560; }
.holds { color: var(--good); } .broken { color: var(--bad); } .undecided { color: var(--doubt); }
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: 0.5rem 0.7rem; }
.bars { display: grid; grid-template-columns: auto minmax(0, 1fr); padding: 0.9rem 0.9rem 0.6rem; max-height: 50vh; overflow-y: auto; }
.names { list-style: none; margin: 0; padding: 0 0.8rem 0 0; color: var(--muted); }
.names li { height: 34px; line-height: 28px; max-width: 9rem; overflow: hidden; text-overflow: ellipsis; }
.box { overflow-x: auto; padding-bottom: 0.5rem; }
.drawn { position: relative; }
.bar { position: absolute; min-height: 0; height: 28px; padding: 0 5px; border-radius: 5px; text-align: left; white-space: nowrap; overflow: hidden; border: 1px solid color-mix(in srgb, var(--family-operations) 60%, transparent); background: color-mix(in srgb, var(--family-operations) 20%, transparent); }
.bar.failed { border-color: var(--line-strong); background: none; color: var(--muted); }
.bar.unknown { border-style: dashed; }
.bar.proof { border: 2px solid var(--bad); background: color-mix(in srgb, var(--bad) 18%, transparent); font-weight: 600; }
.proof { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 330px), 1fr)); gap: 0.9rem; }
.proof .panel { padding: 0.9rem 1rem; }
ol { list-style: none; margin: 0.4rem 0 0; padding: 0; }
li button { width: 100%; min-height: 0; padding: 0.35rem 0.3rem; display: grid; grid-template-columns: minmax(4.6rem, auto) minmax(0, 1fr); gap: 0.4rem; text-align: left; overflow-wrap: anywhere; }
</style>
