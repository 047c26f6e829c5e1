<script setup lang="ts">
// Root component of the live cluster page (live.html). It shows the health, ring, keys and load of a running
// cluster, and lets the user add, pause, kill and remove nodes through the controller.

import { computed, defineAsyncComponent, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import BrandMark from '../shell/brand-mark.vue';
import ConfirmDialog from '../shell/confirm-dialog.vue';
import ThemeButton from '../shell/theme-button.vue';
import LegibleText from '../style/legible-text.vue';
import { useTheme } from '../style/use-theme.ts';
import { findLostOwners } from './card.ts';
import { ClusterDetails } from './cluster-details.ts';
import { ClusterWatch } from './cluster-watch.ts';
import { ControllerClient, describeFailure } from './controller-client.ts';
import { countSpareReplicas, describeOutlook, describeSafety } from './describe-safety.ts';
import type { Fault } from './faults.ts';
import HourBand from './hour-band.vue';
import KeyForm from './key-form.vue';
import KeyList from './key-list.vue';
import KeyRecords from './key-records.vue';
import LiveCards from './live-cards.vue';
import LiveRing from './live-ring.vue';
import { LoadWatch } from './load-watch.ts';
import LostNodes from './lost-nodes.vue';
import { useIncident } from './use-incident.ts';

const IncidentPlayer = defineAsyncComponent(() => import('./incident-player.vue'));
const LiveCharts = defineAsyncComponent(() => import('./live-charts.vue'));

const controller = new ControllerClient();
const details = new ClusterDetails(controller);
const cluster = new ClusterWatch(controller, details);
const load = new LoadWatch(() => cluster.statuses.value);
const { cards, update, faults, connectionProblem } = cluster;
const { node: selectedNode, arcs, keys, listError, key, replicas, records } = details;
const theme = useTheme();
const { incident, open: openIncident } = useIncident();
const operationStatus = ref('');
const token = ref('');
const confirmDialog = ref<InstanceType<typeof ConfirmDialog>>();
/** The current Unix time in seconds, updated once a second. */
const now = ref(Date.now() / 1_000);
let clockTimer = 0;

const lostOwners = computed(() => (update.value === undefined ? [] : findLostOwners(update.value)));
/** Assumed until the controller has reported the replication factor. */
const DEFAULT_REPLICA_COUNT = 3;
const replicaCount = computed(() => update.value?.replica_count ?? DEFAULT_REPLICA_COUNT);
const headerStatus = computed(() => {
  if (update.value === undefined) return 'looking for the cluster …';
  const upCount = cards.value.filter(({ nodeState }) => nodeState === 'up').length;
  return `Live cluster, ${upCount} of ${cards.value.length} nodes up, ${replicaCount.value} replicas of each key`;
});
/** The keys of the whole cluster, retained while the list shows only one node's keys. */
const allKeys = ref<readonly string[]>();
watch(keys, (listedKeys) => {
  if (selectedNode.value === undefined && listedKeys !== undefined) allKeys.value = listedKeys;
});
const clusterKeys = computed(() => ({
  cards: cards.value,
  lostNodes: lostOwners.value.map(({ node }) => node),
  replicaCount: replicaCount.value,
  keys: allKeys.value,
  isPartial: listError.value !== '',
  replicasByKey: details.replicasByKey.value,
}));
const safety = computed(() => describeSafety(clusterKeys.value));
const outlook = computed(() => describeOutlook(clusterKeys.value));

onMounted(() => {
  clockTimer = window.setInterval(() => {
    now.value = Date.now() / 1_000;
    if (!document.hidden && connectionProblem.value === '') void details.pollKey();
  }, 1_000);
  cluster.start();
  load.start();
});
onBeforeUnmount(() => {
  clearInterval(clockTimer);
  cluster.stop();
  load.stop();
});

/** Sends a cluster management request, showing its progress and any error in the status line. */
async function runOperation(label: string, method: string, path: string) {
  operationStatus.value = `${label} …`;
  const response = await controller.request(method, path);
  operationStatus.value = response.status === 202 ? '' : `${label}: ${describeFailure(response)}`;
}

const replayFault = ({ node, beganAt }: Fault) => openIncident({ node, since: Math.round(beganAt * 1_000) });
const addNode = () => runOperation('add a node', 'POST', '/cluster/nodes');
const sendSignal = (action: string, node: number) =>
  runOperation(`${action} n${node}`, 'POST', `/cluster/nodes/${node}/${action}`);

function confirmRemove(node: number) {
  const keyCount = cards.value.find((card) => card.node === node)?.reportedStatus?.keys;
  confirmDialog.value?.open(
    {
      title: `Remove n${node} for good?`,
      text: `It first hands ${keyCount === undefined ? 'its' : `its ${keyCount.toLocaleString('en')}`} keys to the other nodes, so that nothing is lost. Then it leaves the ring, and its process ends.`,
      action: `Remove n${node}`,
    },
    () => void runOperation(`remove n${node}`, 'DELETE', `/cluster/nodes/${node}`),
  );
}

function confirmRemoveLost(node: number) {
  // A ring change needs a majority. With more lost nodes than this, some keys no longer have one.
  const isForced = lostOwners.value.length > countSpareReplicas(replicaCount.value);
  confirmDialog.value?.open(
    {
      title: `Give up n${node}?`,
      text: isForced
        ? `With ${lostOwners.value.length} nodes lost, some keys have no majority of their replicas. The other nodes go on with what they have: acknowledged writes that only lost nodes knew are gone. Do this for each lost node, and never for one that is only cut off.`
        : 'The other nodes take over its part of the ring, and copy the keys from the replicas that are left. What only this node had is lost.',
      action: `Remove n${node}`,
    },
    () =>
      void runOperation(
        `remove n${node}`,
        'DELETE',
        `/cluster/nodes/${node}?dead=true${isForced ? '&force=true' : ''}`,
      ),
  );
}

/** Pauses or continues a node's process at once, or kills it after confirmation. */
function handleSignal(action: 'pause' | 'continue' | 'kill', node: number) {
  if (action !== 'kill') return void sendSignal(action, node);
  confirmDialog.value?.open(
    {
      title: `Kill the process of n${node}?`,
      text: 'It ends at once, as in a power failure, and is started again. What is on its disk stays; a node that keeps its data in memory comes back empty. The other replicas stay as they are.',
      action: `Kill n${node}`,
    },
    () => void sendSignal(action, node),
  );
}
</script>

<template>
  <IncidentPlayer
    v-if="incident !== undefined" :key="incident.since"
    :controller="controller" :incident="incident"
    @close="openIncident(undefined)"
  />
  <template v-else>
    <header>
      <BrandMark page-name="a live cluster" />
      <span class="small numbers" role="status" data-cluster>{{ headerStatus }}</span>
      <nav aria-label="Elsewhere"><a href="./index.html">Simulation player</a></nav>
      <ThemeButton :theme="theme" @theme="theme = $event" />
    </header>
    <main>
      <form
        v-if="connectionProblem === 'token'"
        class="panel alert"
        @submit.prevent="controller.token = token"
      >
        <label>This cluster wants its token
          <input v-model="token" type="password" autocomplete="off" data-token /></label> <button
          type="submit">Use it</button>
      </form>
      <p
        v-else-if="connectionProblem === 'silent'"
        role="alert" class="panel alert" data-silent
      >The controller does not answer: what is shown is how it was.
        The command <code>cluster</code> starts one, with this page.</p>
      <template v-else>
        <div role="status">
          <h1 :class="safety.state" data-safety><LegibleText :text="safety.text" /></h1>
          <p class="outlook" data-outlook>{{ outlook }}</p>
        </div>
        <HourBand :faults="faults" :now="now" />
      </template>
      <div class="stage">
        <section class="panel sky" aria-label="Ring">
          <LiveRing
            :cards="cards" :arcs="arcs" :is-changing="update?.ring?.pending != null"
            :selected-key="key" :replicas="replicas" :selected-node="selectedNode"
            @choose="details.selectNode($event)" @remove="confirmRemove" @signal="handleSignal"
          />
        </section>
        <section class="panel keys" aria-label="Keys">
          <KeyForm
            :controller="controller" :selected-key="key" :replicas="replicas" :cards="cards"
            @chosen="details.selectKey($event)" @written="details.refreshKey()"
          />
          <KeyRecords
            v-if="key !== ''"
            :selected-key="key" :replicas="replicas" :records="records" :now="now * 1_000"
          />
          <KeyList
            :keys="keys" :list-error="listError" :selected-key="key" :node="selectedNode"
            @chosen="details.selectKey($event)" @all="details.selectNode(undefined)"
          />
        </section>
      </div>
      <section class="nodes" aria-labelledby="nodes">
        <div class="head">
          <h2 id="nodes">Nodes</h2>
          <p class="small" role="status" data-operated>{{ operationStatus }}</p>
          <button type="button" data-add @click="addNode">Add a node</button>
        </div>
        <LostNodes :lost="lostOwners" @remove="confirmRemoveLost" />
        <LiveCards
          :cards="cards" :rates="load.rates.value" :selected-key="key" :replicas="replicas"
          :records="records" :selected-node="selectedNode"
          @choose="details.selectNode($event)" @remove="confirmRemove" @signal="handleSignal"
        />
      </section>
      <section class="panel charts" aria-label="Charts">
        <LiveCharts
          :samples="load.samples.value" :faults="faults"
          :is-recorded="update?.replays_faults === true"
          @replay="replayFault"
        />
      </section>
      <ConfirmDialog ref="confirmDialog" />
    </main>
  </template>
</template>

<style scoped>
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0.5rem 1.4rem;
  padding: 0.7rem 1.25rem;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}
nav { margin-left: auto; }
a { color: var(--brass); }
main {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 0.8rem;
  padding: 0.8rem 1.25rem 2rem;
  max-width: 1720px;
  margin: 0 auto;
}
h1 { font: 400 clamp(1.2rem, 1rem + 0.9vw, 1.7rem) / 1.28 var(--serif); overflow-wrap: anywhere; }
.outlook { min-height: 1.5em; color: var(--soft); }
.unreadable { color: var(--bad); }
.degraded { color: var(--doubt); }
.stage { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1.2fr); gap: 0.8rem; }
.sky {
  background: var(--stage);
  padding: 0.2rem;
  display: grid;
  place-items: center;
  container-type: inline-size;
}
.keys {
  padding: 0.9rem 1rem;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  grid-template-rows: auto auto minmax(0, 1fr);
  align-content: start;
  gap: 0.9rem;
}
.head { display: flex; align-items: center; gap: 1rem; margin: 0.3rem 0 0.6rem; }
.head p { flex: 1; color: var(--soft); }
.alert { padding: 0.7rem 1rem; border-color: var(--bad); }
.alert input {
  min-height: 34px;
  border: 1px solid var(--line);
  border-radius: 9px;
  background: var(--surface);
  padding: 0 0.75rem;
}
.charts { padding: 0.8rem 1rem; }

@media (max-width: 1000px) {
  header { padding: 0.6rem 0.8rem; }
  header [role="status"] { order: 1; width: 100%; }
  main { padding: 0.6rem; }
  .stage { grid-template-columns: minmax(0, 1fr); }
}
</style>
