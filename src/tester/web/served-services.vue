<script setup lang="ts">
// Root component of the page of services under `orrery play`, whose server runs the testcase. The address
// holds the changes, so that the back button and links work.

import { computed, ref, shallowRef } from 'vue';
import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { useWindowEvent } from '../../web/controls/use-window-event.ts';
import { formatFragment, parseFragment } from '../../web/link/fragment.ts';
import type { RunMetadata } from '../../web/recorded/run-metadata.ts';
import type { ServicesRun } from '../services/recording/services-run.ts';
import { fetchRun } from './fetch-run.ts';
import ServicesPage from './services/services-page.vue';
import '../../web/recorded/header.css';

const props = defineProps<{ metadata: RunMetadata }>();

const run = shallowRef<ServicesRun>();
const changes = shallowRef<readonly ScenarioChange[]>([]);
const errorMessage = ref('');
const removal = computed(() => run.value?.withoutFaults);
let latestLoad = 0;

function parse(json: string) {
  const parsed: ServicesRun = JSON.parse(json);
  return { run: parsed, seed: parsed.seed };
}

async function load(): Promise<void> {
  const { metadata } = props;
  const ownLoad = ++latestLoad;
  run.value = undefined;
  errorMessage.value = '';
  try {
    const link = await parseFragment(location.hash);
    const request = {
      file: link?.file ?? metadata.name,
      seed: link?.seed,
      changes: link?.changes ?? metadata.changes ?? [],
    };
    const loaded = await fetchRun(metadata, request, parse);
    if (ownLoad !== latestLoad) return;
    changes.value = request.changes;
    run.value = loaded;
  } catch (error) {
    if (ownLoad === latestLoad) errorMessage.value = error instanceof Error ? error.message : `${error}`;
  }
}

async function rerun(newChanges: readonly ScenarioChange[]): Promise<void> {
  const link = { file: props.metadata.name, text: '', seed: run.value?.seed, digest: undefined };
  location.hash = await formatFragment({ ...link, changes: newChanges });
}

useWindowEvent('hashchange', load);
void load();
</script>

<template>
  <ServicesPage v-if="run" :name="metadata.name" :run="run">
    <template #actions>
      <button v-if="changes.length > 0" type="button" class="small" @click="rerun([])">Undo the changes</button>
      <button v-else-if="removal" type="button" class="small" @click="rerun([removal])">Run without faults</button>
    </template>
    <template v-if="changes.length > 0" #about>
      <h3>Changes</h3>
      <pre>{{ JSON.stringify(changes) }}</pre>
    </template>
  </ServicesPage>
  <main v-else>
    <p v-if="errorMessage" role="alert" class="error" data-error>{{ errorMessage }}</p>
    <p v-else class="muted" role="status">simulating …</p>
  </main>
</template>

<style scoped>
main > p { padding: 1.25rem; }
.error { color: var(--bad); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
