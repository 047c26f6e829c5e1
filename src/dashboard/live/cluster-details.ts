import { ref, shallowRef } from 'vue';
import type { Arcs } from '../ring/band-painter.ts';
import type { Answer, ControllerClient } from './controller-client.ts';
import { describeFailure, encodeKey, isAddressable } from './controller-client.ts';
import type { ArcsPage, DumpPage, KeysPage, PartitionPage, RecordsPage } from './controller-pages.ts';
import { listNodes } from './describe-safety.ts';
import type { KnownRecord } from './known-records.ts';
import { mergeRecords } from './known-records.ts';
import type { NodeUpdate } from './updates.ts';

const MAX_KEYS = 200;

/** The data on the node and the key that the user has chosen. It is fetched again when the status of nodes changes. */
export class ClusterDetails {
  /** The chosen node; undefined: the whole cluster is shown. */
  readonly node = ref<number>();
  /** The ring as the chosen node sees it. */
  readonly arcs = shallowRef<Arcs>({ high: [], owners: [] });
  /** The first keys of the cluster, or of the chosen node. */
  readonly keys = shallowRef<readonly string[]>();
  /** Why the latest request for keys failed, so that `keys` may be incomplete or outdated; '' if it did not. */
  readonly unlisted = ref('');
  readonly key = ref('');
  /** The replicas of the chosen key, PRIMARY first. */
  readonly replicas = shallowRef<readonly number[]>([]);
  /** The record of the chosen key at each node. A node that does not reply keeps its last known record. */
  readonly records = shallowRef<ReadonlyMap<number, KnownRecord>>(new Map());
  /** The replicas of the listed keys. */
  readonly places = shallowRef<ReadonlyMap<string, readonly number[]>>(new Map());
  readonly #controller: ControllerClient;
  /** The nodes that replied to the latest request for their status. */
  #responding: ReadonlySet<number | null> = new Set();
  #ids: ReadonlyMap<string, number | null> = new Map();
  /** The numbers of keys and writes of all nodes at the latest update, to notice changes. */
  #writeCounts = '';
  /** The ring epochs of all nodes at the latest update. */
  #epochs = '';
  #isPolling = false;

  constructor(controller: ControllerClient) {
    this.#controller = controller;
  }

  /** @param key '': none */
  async chooseKey(key: string): Promise<void> {
    if (key !== this.key.value) {
      this.records.value = new Map();
      this.replicas.value = [];
    }
    this.key.value = key;
    await this.refreshKey();
  }

  /** Choosing the same node again shows the whole cluster. */
  async chooseNode(node: number | undefined): Promise<void> {
    this.node.value = this.node.value === node ? undefined : node;
    this.keys.value = undefined;
    this.unlisted.value = '';
    await Promise.all([this.#refreshRing(), this.#refreshKeys()]);
  }

  /** Refetches the data that may have changed, judging by the status of the nodes. */
  update({ nodes }: NodeUpdate): void {
    this.#ids = new Map(nodes.map(({ address, node_id: id }) => [address, id]));
    this.#responding = new Set(nodes.filter(({ status }) => status !== null).map(({ node_id: id }) => id));
    if (nodes.every(({ node_id: id }) => id !== this.node.value)) this.node.value = undefined;
    void this.refreshKey();
    const writeCounts = nodes.map(({ status }) => `${status?.keys} ${status?.requests.writes}`).join();
    if (writeCounts !== this.#writeCounts || this.unlisted.value !== '') void this.#refreshKeys();
    this.#writeCounts = writeCounts;
    const epochs = nodes.map(({ status }) => status?.epoch?.number).join();
    if (epochs !== this.#epochs) {
      void this.#refreshRing();
      this.places.value = new Map();
      void this.#refreshPlaces();
    }
    this.#epochs = epochs;
  }

  /** Refreshes the chosen key unless the previous poll still waits. An idle cluster sends no updates, so its records would age. */
  async pollKey(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    await this.refreshKey().finally(() => {
      this.#isPolling = false;
    });
  }

  async refreshKey(): Promise<void> {
    const key = this.key.value;
    const path = `/cluster/records/${encodeKey(key)}`;
    const page = isAddressable(key) ? await this.#controller.page<RecordsPage>(path) : undefined;
    if (this.key.value !== key) return;
    const replicas = page?.replica_node_ids ?? [];
    if (replicas.length > 0) this.replicas.value = replicas;
    const nodes = [...this.#ids.values()].filter((id) => id !== null);
    this.records.value = isAddressable(key)
      ? mergeRecords(this.records.value, page, nodes, Date.now())
      : new Map();
  }

  /** Finds the replicas of the listed keys, which tell which of the keys can be read. */
  async #refreshPlaces(): Promise<void> {
    const missing = (this.keys.value ?? []).filter(
      (key) => isAddressable(key) && !this.places.value.has(key),
    );
    const found = await Promise.all(
      missing.map(async (key) => {
        const page = await this.#controller.page<PartitionPage>(`/partition/${encodeKey(key)}`);
        return page === undefined ? [] : [[key, page.replica_node_ids] as const];
      }),
    );
    this.places.value = new Map([...this.places.value, ...found.flat()]);
  }

  async #refreshRing(): Promise<void> {
    const node = this.node.value;
    if (node !== undefined && !this.#responding.has(node)) return;
    const path = node === undefined ? '/ring/arcs' : `/cluster/nodes/${node}/arcs`;
    const page = await this.#controller.page<ArcsPage>(path);
    if (page === undefined || this.node.value !== node) return;
    const owners = page.owners.map((place) => this.#ids.get(page.addresses[place] ?? '') ?? 0);
    this.arcs.value = { high: page.tokens, owners };
  }

  async #refreshKeys(): Promise<void> {
    const node = this.node.value;
    if (node !== undefined && !this.#responding.has(node)) return;
    const path = node === undefined ? '/kv' : `/cluster/nodes/${node}/dump`;
    const answer = await this.#controller.watch(`${path}?limit=${MAX_KEYS}`);
    if (this.node.value !== node) return;
    this.unlisted.value = answer.status === 200 ? '' : this.#explainUnlisted(answer);
    if (answer.status === 200) this.keys.value = listKeys(JSON.parse(answer.text));
    else if (node === undefined) await this.#addStoredKeys();
    if (node === undefined) await this.#refreshPlaces();
  }

  /** The controller would blame the nodes that are up, which only wait for the silent ones. */
  #explainUnlisted(answer: Answer): string {
    const silent = [...this.#ids.values()].flatMap((id) =>
      id === null || this.#responding.has(id) ? [] : id,
    );
    const isForSilence = answer.status === 503 && this.node.value === undefined && silent.length > 0;
    return isForSilence ? `no reply from ${listNodes(silent)}` : describeFailure(answer);
  }

  /** Adds the keys that the responding nodes store. A listing needs a quorum of every range, and these do not. */
  async #addStoredKeys(): Promise<void> {
    const pages = await Promise.all(
      [...this.#responding].map((node) =>
        this.#controller.page<DumpPage>(`/cluster/nodes/${node}/dump?limit=${MAX_KEYS}`),
      ),
    );
    if (this.node.value !== undefined || this.unlisted.value === '') return;
    const stored = pages.flatMap((page) => (page === undefined ? [] : listKeys(page)));
    this.keys.value = [...new Set([...(this.keys.value ?? []), ...stored])].sort().slice(0, MAX_KEYS);
  }
}

function listKeys(page: KeysPage | DumpPage): readonly string[] {
  return 'keys' in page ? page.keys : Object.keys(page.data);
}
