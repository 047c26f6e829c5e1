import { ref, shallowRef } from 'vue';
import type { Arcs } from '../../web/ring/arc-painter.ts';
import { findForeignMembers } from './card.ts';
import { type ControllerClient, encodeKey, isAddressable } from './controller-client.ts';
import type { ArcsResponse, RecordsResponse } from './controller-responses.ts';
import { type KnownRecord, mergeRecords } from './known-records.ts';
import type { ClusterState } from './updates.ts';

/**
 * Holds the selected node and key of the live cluster page, and fetches the data about them from the
 * controller, the process that manages the nodes: the ring, and the key's records.
 */
export class ClusterDetails {
  /** Undefined to show the whole cluster. */
  readonly selectedNode = ref<number>();
  /** The ring's arcs, as the selected node sees them. */
  readonly arcs = shallowRef<Arcs>({ endPositions: [], owners: [] });
  /** '' if no key is selected. */
  readonly selectedKey = ref('');
  /** The replicas of the selected key, primary first. */
  readonly replicas = shallowRef<readonly number[]>([]);
  /** Each node's record of the selected key. An unresponsive node keeps its last known record. */
  readonly records = shallowRef<ReadonlyMap<number, KnownRecord>>(new Map());
  /** The members of the ring that the controller does not ask for keys or records. */
  readonly unaskedNodes = shallowRef<readonly number[]>([]);
  readonly #controller: ControllerClient;
  #nodes: readonly number[] = [];
  /** The ring epoch of each node that has answered, by ID. */
  #epochs: ReadonlyMap<number, number | undefined> = new Map();
  #isPolling = false;

  constructor(controller: ControllerClient) {
    this.#controller = controller;
  }

  /** Selects a key and fetches its records. Pass '' to clear the selection. */
  async selectKey(key: string): Promise<void> {
    if (key !== this.selectedKey.value) {
      this.records.value = new Map();
      this.replicas.value = [];
    }
    this.selectedKey.value = key;
    await this.refreshSelectedRecords();
  }

  /** Selects a node, or clears the selection if the node is already selected. */
  async toggleNode(node: number | undefined): Promise<void> {
    this.selectedNode.value = this.selectedNode.value === node ? undefined : node;
    await this.#refreshRing();
  }

  /** Follows the nodes that join and leave, and their ring. */
  update({ update, statuses }: ClusterState): void {
    this.#nodes = update.nodes.flatMap(({ node_id: id }) => id ?? []);
    this.unaskedNodes.value = findForeignMembers(update).map(({ node_id: id }) => id);
    if (!this.#nodes.some((id) => id === this.selectedNode.value)) this.selectedNode.value = undefined;
    const previousEpochs = [...this.#epochs].join();
    this.#epochs = new Map([...statuses.values()].map(({ node_id: id, epoch }) => [id, epoch?.number]));
    if ([...this.#epochs].join() !== previousEpochs) void this.#refreshRing();
  }

  /** Refreshes the selected key unless a poll is in flight. */
  async pollSelectedRecords(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    await this.refreshSelectedRecords().finally(() => {
      this.#isPolling = false;
    });
  }

  async refreshSelectedRecords(): Promise<void> {
    const key = this.selectedKey.value;
    if (!isAddressable(key)) return;
    const body = await this.#controller.getJson<RecordsResponse>(`/cluster/records/${encodeKey(key)}`);
    // The user may have selected another key during the request. A key that is refused has no records.
    if (this.selectedKey.value !== key || body === undefined) return;
    // Keep the known replicas if no node has answered.
    if (body.replica_node_ids.length > 0) this.replicas.value = body.replica_node_ids;
    const unasked = this.unaskedNodes.value;
    const answers = { ...body, unanswered_node_ids: [...body.unanswered_node_ids, ...unasked] };
    this.records.value = mergeRecords(this.records.value, answers, [...this.#nodes, ...unasked], Date.now());
  }

  async #refreshRing(): Promise<void> {
    const node = this.selectedNode.value;
    // Without a selection, ask the node with the newest ring.
    const asked = node ?? [...this.#epochs].sort(([, a = 0], [, b = 0]) => b - a)[0]?.[0] ?? 0;
    const body = this.#epochs.has(asked)
      ? await this.#controller.getJson<ArcsResponse>(`/cluster/nodes/${asked}/arcs`)
      : undefined;
    if (this.selectedNode.value !== node) return;
    const owners = body?.owners.map((index) => body.node_ids[index] ?? 0) ?? [];
    this.arcs.value = { endPositions: body?.tokens ?? [], owners };
  }
}
