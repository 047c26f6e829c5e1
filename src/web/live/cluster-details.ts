import { ref, shallowRef } from 'vue';
import type { Arcs } from '../ring/arc-painter.ts';
import type { ControllerClient, ControllerResponse } from './controller-client.ts';
import { describeFailure, encodeKey, isAddressable } from './controller-client.ts';
import type {
  ArcsResponse,
  DumpResponse,
  KeysResponse,
  PartitionResponse,
  RecordsResponse,
} from './controller-responses.ts';
import { formatNodeList } from './describe-safety.ts';
import { type KnownRecord, mergeRecords } from './known-records.ts';
import type { NodeUpdate } from './updates.ts';

const MAX_KEYS = 200;

/**
 * Holds the selected node and key of the live cluster page, and fetches the data about them from the
 * controller, the process that manages the nodes: the ring, the key list, and the key's records.
 */
export class ClusterDetails {
  /** Undefined to show the whole cluster. */
  readonly selectedNode = ref<number>();
  /** The ring's arcs, as the selected node sees them. */
  readonly arcs = shallowRef<Arcs>({ endPositions: [], owners: [] });
  /** The first `MAX_KEYS` keys of the cluster or of the selected node; undefined until loaded. */
  readonly keys = shallowRef<readonly string[]>();
  /** The error of the last key listing, after which `keys` may be incomplete or stale; '' if it succeeded. */
  readonly listError = ref('');
  /** '' if no key is selected. */
  readonly selectedKey = ref('');
  /** The replicas of the selected key, primary first. */
  readonly replicas = shallowRef<readonly number[]>([]);
  /** Each node's record of the selected key. An unresponsive node keeps its last known record. */
  readonly records = shallowRef<ReadonlyMap<number, KnownRecord>>(new Map());
  /** The replicas of the listed keys. */
  readonly replicasByKey = shallowRef<ReadonlyMap<string, readonly number[]>>(new Map());
  readonly #controller: ControllerClient;
  /** The nodes that replied to the last status request. An ID is null during a node's first start. */
  #respondingNodes: ReadonlySet<number | null> = new Set();
  #nodeIdByAddress: ReadonlyMap<string, number | null> = new Map();
  /** The key counts, write counts and ring epochs of all nodes at the last update, to detect changes. */
  #writesFingerprint = '';
  #epochsFingerprint = '';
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
    this.keys.value = undefined;
    this.listError.value = '';
    await Promise.all([this.#refreshRing(), this.#refreshKeyList()]);
  }

  /** Refetches the data that may have changed, judging by the status of the nodes. */
  update({ nodes }: NodeUpdate): void {
    this.#nodeIdByAddress = new Map(nodes.map(({ address, node_id: id }) => [address, id]));
    this.#respondingNodes = new Set(
      nodes.filter(({ status }) => status !== null).map(({ node_id: id }) => id),
    );
    // Clear the selection if the selected node has left the cluster.
    if (nodes.every(({ node_id: id }) => id !== this.selectedNode.value)) this.selectedNode.value = undefined;
    void this.refreshSelectedRecords();
    const writesFingerprint = nodes.map(({ status }) => `${status?.keys} ${status?.requests.writes}`).join();
    if (writesFingerprint !== this.#writesFingerprint || this.listError.value !== '')
      void this.#refreshKeyList();
    this.#writesFingerprint = writesFingerprint;
    const epochsFingerprint = nodes.map(({ status }) => status?.epoch?.number).join();
    if (epochsFingerprint === this.#epochsFingerprint) return;
    this.#epochsFingerprint = epochsFingerprint;
    void this.#refreshRing();
    this.replicasByKey.value = new Map();
    void this.#locateListedKeys();
  }

  /** Refreshes the selected key unless a poll is in flight. An idle cluster sends no updates. */
  async pollSelectedRecords(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    await this.refreshSelectedRecords().finally(() => {
      this.#isPolling = false;
    });
  }

  async refreshSelectedRecords(): Promise<void> {
    const key = this.selectedKey.value;
    const path = `/cluster/records/${encodeKey(key)}`;
    const body = isAddressable(key) ? await this.#controller.getJson<RecordsResponse>(path) : undefined;
    // The user may have selected another key during the request.
    if (this.selectedKey.value !== key) return;
    const replicas = body?.replica_node_ids ?? [];
    // Keep the known replicas if the request failed.
    if (replicas.length > 0) this.replicas.value = replicas;
    const nodes = [...this.#nodeIdByAddress.values()].filter((id) => id !== null);
    this.records.value = isAddressable(key)
      ? mergeRecords(this.records.value, body, nodes, Date.now())
      : new Map();
  }

  /** Fetches the missing replicas of the listed keys, from which the page tells which keys are readable. */
  async #locateListedKeys(): Promise<void> {
    const unplacedKeys = (this.keys.value ?? []).filter(
      (key) => isAddressable(key) && !this.replicasByKey.value.has(key),
    );
    const entries = await Promise.all(
      unplacedKeys.map(async (key) => {
        const body = await this.#controller.getJson<PartitionResponse>(`/partition/${encodeKey(key)}`);
        return body === undefined ? [] : [[key, body.replica_node_ids] as const];
      }),
    );
    this.replicasByKey.value = new Map([...this.replicasByKey.value, ...entries.flat()]);
  }

  async #refreshRing(): Promise<void> {
    const node = this.selectedNode.value;
    // An unresponsive node cannot be asked for its view, so the previous arcs stay.
    if (node !== undefined && !this.#respondingNodes.has(node)) return;
    const path = node === undefined ? '/ring/arcs' : `/cluster/nodes/${node}/arcs`;
    const body = await this.#controller.getJson<ArcsResponse>(path);
    if (body === undefined || this.selectedNode.value !== node) return;
    // An address that belongs to no known node gets the ID 0, which no node has.
    const owners = body.owners.map(
      (addressIndex) => this.#nodeIdByAddress.get(body.addresses[addressIndex] ?? '') ?? 0,
    );
    this.arcs.value = { endPositions: body.tokens, owners };
  }

  async #refreshKeyList(): Promise<void> {
    const node = this.selectedNode.value;
    if (node !== undefined && !this.#respondingNodes.has(node)) return;
    const path = node === undefined ? '/kv' : `/cluster/nodes/${node}/dump`;
    const response = await this.#controller.observe(`${path}?limit=${MAX_KEYS}`);
    if (this.selectedNode.value !== node) return;
    this.listError.value = response.status === 200 ? '' : this.#describeListError(response);
    if (response.status === 200) this.keys.value = listKeys(JSON.parse(response.text));
    else if (node === undefined) await this.#addStoredKeys();
    if (node === undefined) await this.#locateListedKeys();
  }

  /**
   * Describes a failed listing. If nodes are unresponsive it names them, since the controller's error would
   * blame the healthy nodes that were waiting for them.
   */
  #describeListError(response: ControllerResponse): string {
    const unresponsiveNodes = [...this.#nodeIdByAddress.values()].flatMap((id) =>
      id === null || this.#respondingNodes.has(id) ? [] : id,
    );
    const isCausedByOutage =
      response.status === 503 && this.selectedNode.value === undefined && unresponsiveNodes.length > 0;
    return isCausedByOutage
      ? `no reply from ${formatNodeList(unresponsiveNodes)}`
      : describeFailure(response);
  }

  /** Fallback for a failed listing: adds the keys of the responding nodes, which needs no quorum. */
  async #addStoredKeys(): Promise<void> {
    const dumps = await Promise.all(
      [...this.#respondingNodes].map((node) =>
        this.#controller.getJson<DumpResponse>(`/cluster/nodes/${node}/dump?limit=${MAX_KEYS}`),
      ),
    );
    // Discard the result if a node was selected, or a listing has succeeded, in the meantime.
    if (this.selectedNode.value !== undefined || this.listError.value === '') return;
    const storedKeys = dumps.flatMap((body) => (body === undefined ? [] : listKeys(body)));
    this.keys.value = [...new Set([...(this.keys.value ?? []), ...storedKeys])].sort().slice(0, MAX_KEYS);
  }
}

function listKeys(body: KeysResponse | DumpResponse): readonly string[] {
  return 'keys' in body ? body.keys : Object.keys(body.data);
}
