<script setup lang="ts">
// Root component of the live cluster page (live.html). It shows the health, ring, keys and load of a running
// cluster, and lets the user add, pause, kill and remove nodes. All requests go to the controller, the
// process that manages the nodes.

import { computed, defineAsyncComponent, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import { formatCount } from '../../base/lib/words.ts';
import BrandMark from '../../web/controls/brand-mark.vue';
import ConfirmDialog from '../../web/controls/confirm-dialog.vue';
import ThemeButton from '../../web/controls/theme-button.vue';
import { createCards, findLostOwners, hasCapacity } from './card.ts';
import { ClusterDetails } from './cluster-details.ts';
import { ClusterWatch } from './cluster-watch.ts';
import { ControllerClient, describeFailure } from './controller-client.ts';
import type { Fault } from './faults.ts';
import HourBand from './hour-band.vue';
import KeyForm from './key-form.vue';
import KeyList from './key-list.vue';
import KeyRecords from './key-records.vue';
import LiveCards from './live-cards.vue';
import LiveRing from './live-ring.vue';
import { LoadSampler } from './load-sampler.ts';
import LockList from './lock-list.vue';
import LostNodes from './lost-nodes.vue';
import { countSpareReplicas, describeKill, summarizeCluster } from './summarize-cluster.ts';
import { useIncident } from './use-incident.ts';

const IncidentPlayer = defineAsyncComponent(() => import('./incident-player.vue'));
const LiveCharts = defineAsyncComponent(() => import('./live-charts.vue'));

const controller = new ControllerClient();
/** The selected node and key, and the data about them. */
const details = new ClusterDetails(controller);
const clusterWatch = new ClusterWatch(controller);
const loadSampler = new LoadSampler();
const { state, faults, connectionProblem } = clusterWatch;
const { selectedNode, selectedKey, arcs, replicas, records } = details;
/** The past fault that is being replayed in place of the live view, if any. */
const { incident, open: openIncident } = useIncident();
const operationStatus = ref('');
const token = ref('');
const keyForm = ref<InstanceType<typeof KeyForm>>();
const confirmDialog = ref<InstanceType<typeof ConfirmDialog>>();
/** The current Unix time, updated once a second. */
const nowMs = ref(Date.now());
/** The form and the list outlast a disconnection, with what was typed into them. */
const hasConnected = ref(false);
let refreshTimer = 0;

const isShown = computed(() => hasConnected.value && connectionProblem.value === undefined);
const latestReport = computed(() => state.value?.update);
const cards = computed(() => (state.value === undefined ? [] : createCards(state.value)));
const lostOwners = computed(() => (state.value === undefined ? [] : findLostOwners(state.value)));
const summary = computed(() => state.value && summarizeCluster(state.value));
const replicaCount = computed(() => latestReport.value?.replica_count ?? 0);
/** The nodes that will own the ring when all changes that were asked for are done. */
const stayingNodes = computed(() =>
  (latestReport.value?.ring?.members ?? []).flatMap(({ node_id: id, state: role }) =>
    role === 'leaving' || cards.value.some(({ node, ringRole }) => node === id && ringRole === 'leaving')
      ? []
      : id,
  ),
);
/** The digests of the ranges change with each write, deletion, expiry and eviction. */
const keysRevision = computed(() =>
  JSON.stringify(cards.value.map(({ reportedStatus }) => reportedStatus?.ranges)),
);

watch(state, (current) => {
  if (current === undefined) return;
  hasConnected.value = true;
  details.update(current);
});

// The controller that answers next may be that of another cluster.
watch(connectionProblem, (problem) => {
  if (problem === 'unreachable') operationStatus.value = '';
});

function refreshEverySecond() {
  nowMs.value = Date.now();
  loadSampler.sample(state.value?.statuses ?? new Map());
  if (!document.hidden && state.value !== undefined) void details.pollSelectedRecords();
}

function useToken() {
  controller.token = token.value.trim();
  controller.isReadOnly.value = false;
  clusterWatch.reconnect();
}

/** The second click of a double click would repeat an action, undo it, or answer the question that the first has raised. */
function ignoreRepeatedClick(event: MouseEvent) {
  if (event.detail < 2 || (event.target as Element).closest('[data-repeats]') !== null) return;
  event.stopPropagation();
  event.preventDefault();
}

onMounted(() => {
  refreshTimer = window.setInterval(refreshEverySecond, 1_000);
  clusterWatch.start();
});
onBeforeUnmount(() => {
  clearInterval(refreshTimer);
  clusterWatch.stop();
});

/** Sends a cluster management request, showing its progress and any error in the status line. */
async function runOperation(label: string, method: string, path: string) {
  operationStatus.value = `${label} …`;
  const response = await controller.request(method, path);
  if (response.status !== 202) operationStatus.value = `${label}: ${describeFailure(response)}`;
  else if (operationStatus.value === `${label} …`) operationStatus.value = '';
}

const replayFault = ({ node, beganAt }: Fault) =>
  openIncident({ node, beganAtMs: Math.round(beganAt * 1_000) });
const addNode = () => runOperation('add a node', 'POST', '/cluster/nodes');
const removeNode = (node: number, query = '') =>
  runOperation(`remove n${node}`, 'DELETE', `/cluster/nodes/${node}${query}`);
const abandonWorker = (worker: number) =>
  runOperation('remove the new node', 'DELETE', `/cluster/workers/${worker}`);
const sendSignal = (action: string, node: number) =>
  runOperation(`${action} n${node}`, 'POST', `/cluster/nodes/${node}/${action}`);

const EVICTION_WARNING =
  'The nodes have a capacity, so this evicts the node’s values that were written before the newest evicted one, however often they are read.';

function confirmRemove(node: number) {
  const leftCount = stayingNodes.value.filter((id) => id !== node).length;
  if (leftCount === 0) {
    operationStatus.value = `remove n${node}: no other node is known to stay in the ring; add one first`;
    return;
  }
  const isUp = cards.value.some((card) => card.node === node && card.nodeState === 'up');
  const mayEvict = hasCapacity(cards.value);
  const sentences = [
    ...(isUp ? [] : [`n${node} is not up, and leaves only when it is back.`]),
    'It hands its keys to the other nodes, leaves the ring, and its process ends.',
    ...(mayEvict ? [EVICTION_WARNING] : []),
    leftCount < replicaCount.value
      ? `Keys lose copies: each will have only ${leftCount} of ${replicaCount.value} replicas.`
      : `Each key ${mayEvict ? 'that is not evicted ' : ''}keeps its ${formatCount(replicaCount.value, 'replica')}.`,
  ];
  confirmDialog.value?.open(
    {
      title: `Remove n${node} for good?`,
      text: sentences.join(' '),
      action: `Remove n${node}`,
    },
    () => void removeNode(node),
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
    () => void removeNode(node, isForced ? '?dead=true&force=true' : '?dead=true'),
  );
}

/** Pauses or continues a node's process at once, or kills it after confirmation. */
function handleSignal(action: 'pause' | 'continue' | 'kill', node: number) {
  if (action !== 'kill') return void sendSignal(action, node);
  if (state.value === undefined) return;
  confirmDialog.value?.open(
    {
      title: `Kill the process of n${node}?`,
      text: describeKill(state.value, node),
      action: `Kill n${node}`,
    },
    () => void sendSignal(action, node),
  );
}
</script>

<template>
  <IncidentPlayer
    v-if="incident !== undefined" :key="incident.beganAtMs"
    :controller="controller" :incident="incident"
    @close="openIncident(undefined)"
  />
  <!-- What was typed outlasts a replay. -->
  <div v-show="incident === undefined">
    <header>
      <BrandMark page-name="a live cluster" />
      <span class="small numbers" role="status" data-cluster>{{ summary?.header }}</span>
      <nav aria-label="Elsewhere"><a href="./index.html">Simulation player</a></nav>
      <ThemeButton />
    </header>
    <main @click.capture="ignoreRepeatedClick">
      <p v-if="connectionProblem === 'unreachable'" role="alert" class="panel alert">
        The controller does not reply, so the state of the cluster is not known. The command <code>cluster</code> starts one.
      </p>
      <form v-else-if="connectionProblem !== undefined || controller.isReadOnly.value" class="panel alert" @submit.prevent="useToken">
        <label>{{ connectionProblem ? 'This cluster requires its access token' : 'Changes require the token that allows writing' }}
          <input v-model="token" type="password" pattern="[ -~]*" autocomplete="off" data-token /></label> <button
          type="submit">Use it</button>
        <p v-if="connectionProblem === 'wrong-token'" role="alert">The cluster does not accept that token.</p>
      </form>
      <template v-if="connectionProblem === undefined">
        <div role="status">
          <h1 :class="summary?.state" data-safety>{{ summary?.headline ?? 'Looking for the cluster …' }}</h1>
          <p class="outlook" data-outlook>{{ summary?.outlook }}</p>
        </div>
        <HourBand v-if="state" :faults="faults" :now="nowMs / 1_000" />
      </template>
      <section v-show="isShown" class="nodes" aria-labelledby="nodes">
        <div class="head">
          <h2 id="nodes">Nodes</h2>
          <p class="small" role="status">{{ operationStatus }}</p>
          <button type="button" data-add @click="addNode">Add a node</button>
        </div>
        <LostNodes :lost="lostOwners" @remove="confirmRemoveLost" />
        <LiveCards
          :cards="cards" :rates="loadSampler.ratesByAddress.value" :replicas="replicas"
          :records="records" :selected-node="selectedNode"
          @select="details.toggleNode($event)" @remove="confirmRemove" @signal="handleSignal" @abandon="abandonWorker"
        />
      </section>
      <div v-show="isShown" class="columns">
        <section class="panel ring-panel" aria-label="Ring">
          <LiveRing
            :cards="cards" :arcs="arcs" :is-changing="latestReport?.ring?.pending != null"
            :selected-key="selectedKey" :replicas="replicas" :selected-node="selectedNode"
            @select="details.toggleNode($event)" @remove="confirmRemove" @signal="handleSignal"
          />
        </section>
        <section class="panel keys" aria-label="Keys">
          <KeyForm
            ref="keyForm" :confirm-dialog="confirmDialog"
            :controller="controller" :selected-key="selectedKey" :replicas="replicas" :cards="cards"
            :records="records" :now-ms="nowMs"
            @select="details.selectKey($event)" @request-done="details.refreshSelectedRecords()"
          />
          <KeyRecords
            v-if="records.size > 0"
            :selected-key="selectedKey" :replicas="replicas" :records="records" :cards="cards" :now-ms="nowMs"
          />
          <KeyList
            v-if="hasConnected" :controller="controller" :revision="keysRevision" :replica-count="Math.min(replicaCount, stayingNodes.length)"
            :unasked-nodes="details.unaskedNodes.value" :selected-key="selectedKey" :selected-node="selectedNode"
            @select="keyForm?.choose($event)" @show-all="details.toggleNode(undefined)"
          />
        </section>
      </div>
      <LockList v-if="state" :controller="controller" />
      <section class="panel charts" aria-label="Charts">
        <LiveCharts
          :samples="loadSampler.clusterHistory.value" :faults="faults"
          :is-recorded="latestReport?.replays_faults === true"
          @replay="replayFault"
        />
      </section>
      <ConfirmDialog ref="confirmDialog" />
    </main>
  </div>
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
a { color: var(--accent); }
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
.degraded { color: var(--warning); }
.columns { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1.2fr); gap: 0.8rem; }
.ring-panel {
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
  .columns { grid-template-columns: minmax(0, 1fr); }
  /* The form comes first, then the ring, and then the long column of cards. */
  .ring-panel, .nodes, .locks, .charts { order: 1; }
}

@media (max-width: 600px), (pointer: coarse) {
  main :deep(:is(button, input, select, textarea)) { min-height: 44px !important; }
}
</style>
