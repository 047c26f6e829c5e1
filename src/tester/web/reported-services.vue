<script setup lang="ts">
// Root component of `report.html` for a run of services. It cannot run anything, so it offers commands.

import OddsPanel from '../../web/recorded/odds-panel.vue';
import { appendChangeFlag, type RunMetadata } from '../../web/recorded/run-metadata.ts';
import type { ServicesRun } from '../services/recording/services-run.ts';
import ServicesPage from './services/services-page.vue';
import '../../web/recorded/header.css';

defineProps<{ metadata: RunMetadata; run: ServicesRun; hasTable?: boolean }>();
</script>

<template>
  <ServicesPage :name="metadata.name" :run="run">
    <template v-if="hasTable" #actions><a href="#summary">Back to the table</a></template>
    <template #about>
      <h3>Reproduce</h3>
      <pre>{{ metadata.command }}</pre>
      <template v-if="metadata.play && run.withoutFaults">
        <h3>Run without faults</h3>
        <pre>{{ appendChangeFlag(metadata.play, [run.withoutFaults]) }}</pre>
      </template>
      <OddsPanel />
    </template>
  </ServicesPage>
</template>
