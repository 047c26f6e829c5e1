<script setup lang="ts">
// A table of the live cluster's recent faults, with the time that the other nodes took to detect each fault
// and to recover from it.

import { computed } from 'vue';
import { FAULT_LABELS, type Fault } from './faults.ts';

const props = defineProps<{
  faults: readonly Fault[];
  /** Whether the nodes run a flight recorder, which is needed to replay a fault. */
  isRecorded: boolean;
}>();
const emit = defineEmits<{ replay: [fault: Fault] }>();

const MAX_ROWS = 6;
const UNKNOWN_TIME = 'not known';

/** Takes Unix times in seconds. Returns at least 1, because node status arrives only once a second. */
const secondsBetween = (from: number | undefined, to: number | undefined) =>
  from === undefined || to === undefined ? undefined : Math.max(1, Math.round(to - from));

/** The text for a fault that has no detection time. */
function explainMissingDetection({ isObserved, resumedAt }: Fault): string {
  if (!isObserved) return UNKNOWN_TIME;
  return resumedAt === undefined ? '…' : 'ended before detection';
}

function explainMissingRecovery({ isObserved, resumedAt }: Fault): string {
  if (resumedAt === undefined) return '–';
  return isObserved ? '…' : UNKNOWN_TIME;
}

const rows = computed(() =>
  props.faults.slice(0, MAX_ROWS).map((fault) => ({
    ...fault,
    timeOfDay: new Date(fault.beganAt * 1_000).toTimeString().slice(0, 'hh:mm:ss'.length),
    detectionSeconds: secondsBetween(fault.beganAt, fault.detectedAt),
    recoverySeconds: secondsBetween(fault.resumedAt, fault.recoveredAt),
  })),
);
const maxSeconds = computed(() =>
  Math.max(1, ...rows.value.flatMap((row) => [row.detectionSeconds ?? 0, row.recoverySeconds ?? 0])),
);
const toBarWidth = (seconds = 0) => `${(seconds / maxSeconds.value) * 100}%`;
</script>

<template>
  <figure data-faults>
    <figcaption><b>After a fault</b> <span class="small muted">in seconds, as timed by this page</span></figcaption>
    <p v-if="rows.length === 0" class="small muted">Pause or kill a node to see how fast the others detect it.</p>
    <table v-else class="small numbers">
      <thead><tr><th>fault</th><th>detected after</th><th>recovered after</th></tr></thead>
      <tbody>
        <tr v-for="row in rows" :key="`${row.node} ${row.beganAt}`" :data-fault="row.node">
          <td>n{{ row.node }} {{ FAULT_LABELS[row.kind] }}
            <span class="muted">{{ row.timeOfDay }}</span>
            <button
              v-if="isRecorded"
              type="button" class="small" :aria-label="`Replay this fault of n${row.node} in the simulator`"
              title="Replays what the nodes recorded around this fault" data-replay
              @click="emit('replay', row)"
            >Replay</button>
          </td>
          <td>
            <i class="detection" :style="{ width: toBarWidth(row.detectionSeconds) }"></i>{{ row.detectionSeconds ?? explainMissingDetection(row) }}
          </td>
          <td>
            <i class="recovery" :style="{ width: toBarWidth(row.recoverySeconds) }"></i>{{ row.recoverySeconds ?? explainMissingRecovery(row) }}
          </td>
        </tr>
      </tbody>
    </table>
    <p
      v-if="rows.length > 0 && !isRecorded"
      class="small muted" data-unrecorded
    >To replay a fault in the simulator, start the cluster with <code>--flight FILE</code>:
      the nodes then record what leads to it.</p>
  </figure>
</template>

<style scoped>
figure { margin: 0; min-width: 0; }
table { margin-top: 0.4rem; }
td, th { padding: 0.2rem 0.7rem 0.2rem 0; width: 30%; }
td:first-child { width: 40%; }
button { min-height: 24px; margin-left: 0.6rem; padding: 0 0.5rem; }
i { display: block; height: 3px; border-radius: 2px; }
.detection { background: var(--warning); }
.recovery { background: var(--good); }
</style>
