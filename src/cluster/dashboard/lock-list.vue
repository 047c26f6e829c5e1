<script setup lang="ts">
// A table of the locks that are held in the live cluster. It takes no room while there are none.

import { onBeforeUnmount, onMounted, ref } from 'vue';
import LegibleText from '../../web/style/legible-text.vue';
import type { ControllerClient } from './controller-client.ts';

interface LockPage {
  readonly locks: readonly { name: string; holder: string; value: unknown; token: number; ttl_ms: number }[];
  /** Present if there may be more. */
  readonly cursor?: string;
}

const props = defineProps<{ controller: ControllerClient }>();

const REFRESH_MS = 1_000;
const MAX_SHOWN_LENGTH = 80;

const page = ref<LockPage>({ locks: [] });
/** Whether the last request has failed, so that `page` is from an earlier one. */
const isOutdated = ref(false);
let refreshTimer = 0;
let isMounted = true;

const truncate = (text: string) =>
  text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)} …` : text;

async function refresh() {
  if (!document.hidden) {
    const { status, text } = await props.controller.observe('/locks');
    isOutdated.value = status !== 200;
    if (status === 200) page.value = JSON.parse(text) as LockPage;
    // The cluster has no locks at all.
    if (status === 501) return;
  }
  if (isMounted) refreshTimer = window.setTimeout(refresh, REFRESH_MS);
}

onMounted(refresh);
onBeforeUnmount(() => {
  isMounted = false;
  clearTimeout(refreshTimer);
});
</script>

<template>
  <section v-if="page.locks.length > 0" class="panel locks" aria-labelledby="locks" tabindex="0" data-locks>
    <h2 id="locks">Locks</h2>
    <p v-if="isOutdated" class="small outdated" role="status">The locks cannot be read now. These were their last known holders.</p>
    <table class="small">
      <thead><tr><th>lock</th><th>holder</th><th>value</th><th>token</th><th>time to live</th></tr></thead>
      <tbody>
        <tr v-for="lock in page.locks" :key="lock.name" data-lock>
          <td class="mono"><LegibleText :text="truncate(lock.name)" /></td>
          <td><LegibleText :text="truncate(lock.holder)" /></td>
          <td class="mono"><LegibleText :text="lock.value === null ? '' : truncate(JSON.stringify(lock.value))" /></td>
          <td class="numbers">{{ lock.token }}</td>
          <td class="numbers">{{ lock.ttl_ms / 1_000 }} s</td>
        </tr>
      </tbody>
    </table>
    <p v-if="page.cursor !== undefined" class="small muted">There may be more; the command <code>store locks</code> lists all.</p>
  </section>
</template>

<style scoped>
.locks { padding: 0.8rem 1rem; overflow-x: auto; }
.outdated { color: var(--warning); }
table { margin-top: 0.4rem; min-width: 36rem; }
td, th { padding: 0.2rem 1.2rem 0.2rem 0; text-align: left; overflow-wrap: anywhere; }
</style>
