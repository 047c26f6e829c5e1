<script setup lang="ts">
// Opens a past fault of the live cluster in the player. The controller reconstructs the run by replaying the
// nodes' flight records (logs of all their inputs).

import { parseRecordedRun } from '../../runner/report/recording/recorded-run.ts';
import RecordedApp from '../../web/recorded/recorded-app.vue';
import { RecordedSource } from '../../web/recorded/recorded-source.ts';
import { type ControllerClient, describeFailure } from './controller-client.ts';
import { formatIncidentQuery, type IncidentId } from './use-incident.ts';

const props = defineProps<{ controller: ControllerClient; incident: IncidentId }>();
const emit = defineEmits<{ close: [] }>();

const { node, beganAtMs } = props.incident;
const metadata = {
  name: `What happened around ${new Date(beganAtMs).toLocaleTimeString('en-GB')}, at the fault of n${node}`,
  isFromLiveCluster: true,
};

const REPLAY_TIMEOUT_MS = 300_000;

async function fetchRecording() {
  const path = `/cluster/incident?${formatIncidentQuery(props.incident)}`;
  const response = await props.controller.observe(path, REPLAY_TIMEOUT_MS);
  if (response.status !== 200) throw new Error(describeFailure(response));
  return parseRecordedRun(response.text);
}
// A real fault cannot be rerun with changes, neither here nor by a shell command.
const source = new RecordedSource(fetchRecording, { canFork: false });
</script>

<template>
  <RecordedApp :metadata="metadata" :source="source">
    <button type="button" class="small" data-back-to-live @click="emit('close')">Back to the live cluster</button>
  </RecordedApp>
</template>
