<script setup lang="ts">
import { parseRecordedRun } from '../../explore/recorded/recorded-run.ts';
import RecordedApp from '../recorded/recorded-app.vue';
import { RecordedSource } from '../recorded/recorded-source.ts';
import type { ControllerClient } from './controller-client.ts';
import { describeFailure } from './controller-client.ts';
import type { IncidentName } from './use-incident.ts';
import { formatIncidentName } from './use-incident.ts';

const props = defineProps<{ controller: ControllerClient; incident: IncidentName }>();
const emit = defineEmits<{ close: [] }>();

const { node, since } = props.incident;
const about = {
  name: `What happened around ${new Date(since).toLocaleTimeString('en-GB')}, when n${node} failed`,
  isReal: true,
};

/** The controller replays what the nodes recorded. */
async function load() {
  const answer = await props.controller.watch(`/cluster/incident?${formatIncidentName(props.incident)}`);
  if (answer.status !== 200) throw new Error(describeFailure(answer));
  return parseRecordedRun(answer.text);
}
const source = new RecordedSource(load, () => '');
</script>

<template>
  <RecordedApp :about="about" :source="source">
    <button type="button" class="small" data-back @click="emit('close')">Back to the live cluster</button>
  </RecordedApp>
</template>
