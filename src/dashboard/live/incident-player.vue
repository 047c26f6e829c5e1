<script setup lang="ts">
// Opens a past fault of the live cluster in the player. The controller reconstructs the run by replaying the
// nodes' flight records (logs of all their inputs).

import { parseRecordedRun } from '../../explore/recorded/recorded-run.ts';
import RecordedApp from '../recorded/recorded-app.vue';
import { RecordedSource } from '../recorded/recorded-source.ts';
import type { ControllerClient } from './controller-client.ts';
import { describeFailure } from './controller-client.ts';
import type { IncidentId } from './use-incident.ts';
import { formatIncidentQuery } from './use-incident.ts';

const props = defineProps<{ controller: ControllerClient; incident: IncidentId }>();
const emit = defineEmits<{ close: [] }>();

const { node, since: beganAtMs } = props.incident;
const about = {
  name: `What happened around ${new Date(beganAtMs).toLocaleTimeString('en-GB')}, when n${node} failed`,
  isReal: true,
};

async function fetchRecording() {
  const response = await props.controller.observe(`/cluster/incident?${formatIncidentQuery(props.incident)}`);
  if (response.status !== 200) throw new Error(describeFailure(response));
  return parseRecordedRun(response.text);
}
// An incident cannot be forked, so there is no command to offer.
const source = new RecordedSource(fetchRecording, () => '');
</script>

<template>
  <RecordedApp :about="about" :source="source">
    <button type="button" class="small" data-back @click="emit('close')">Back to the live cluster</button>
  </RecordedApp>
</template>
