import { computed, ref, shallowRef } from 'vue';
import { createCards, findExitedProcesses } from './card.ts';
import type { ClusterDetails } from './cluster-details.ts';
import type { ControllerClient } from './controller-client.ts';
import { type Fault, trackFaults } from './faults.ts';
import { readEvents, type ServerEvent } from './read-events.ts';
import type { ClusterUpdate, NodeStatus, NodeUpdate } from './updates.ts';

/** Delay before reconnecting after the event stream closes. */
const RECONNECT_MS = 1_000;
/** How long an exited process is shown as gone even if it restarts at once, so that the user notices. */
const GONE_DISPLAY_MS = 2_000;

type ConnectionProblem = 'unauthorized' | 'unreachable';

/**
 * Subscribes to the cluster controller's server-sent events and exposes them as reactive state for the live
 * cluster page. It reconnects automatically, and disconnects while the page is hidden.
 */
export class ClusterWatch {
  /** The controller's latest report on processes, the ring and faults. */
  readonly latestReport = shallowRef<ClusterUpdate>();
  /** The latest status of each running node, by address. */
  readonly statuses = shallowRef<ReadonlyMap<string, NodeStatus>>(new Map());
  /** One card per node, which combines the two above for display. */
  readonly cards = computed(() =>
    this.latestReport.value === undefined
      ? []
      : createCards(this.latestReport.value, this.statuses.value, this.#recentlyExited.value),
  );
  /** The faults of the last hour, newest first. */
  readonly faults = shallowRef<readonly Fault[]>([]);
  /** Why the stream is down; undefined while connected. */
  readonly connectionProblem = ref<ConnectionProblem>();
  readonly #controller: ControllerClient;
  /** Is notified of each `node_update`, to refetch the selected key and the ring. */
  readonly #details: ClusterDetails;
  /** The addresses whose process exited within the last `GONE_DISPLAY_MS`. */
  readonly #recentlyExited = shallowRef<ReadonlySet<string>>(new Set());
  #connection = new AbortController();

  constructor(controller: ControllerClient, details: ClusterDetails) {
    this.#controller = controller;
    this.#details = details;
  }

  start(): void {
    document.addEventListener('visibilitychange', this.#handleVisibilityChange);
    this.#handleVisibilityChange();
  }

  stop(): void {
    document.removeEventListener('visibilitychange', this.#handleVisibilityChange);
    this.#connection.abort();
  }

  /**
   * Connects while the page is visible and disconnects while it is hidden, because browsers allow only six
   * connections per server across all tabs.
   */
  readonly #handleVisibilityChange = (): void => {
    this.#connection.abort();
    if (document.hidden) return;
    this.#connection = new AbortController();
    void this.#keepConnected(this.#connection.signal);
  };

  async #keepConnected(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const connectionProblem = await this.#receive(signal);
      if (!signal.aborted) this.connectionProblem.value = connectionProblem;
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_MS));
    }
  }

  /** Applies events until the connection ends, and returns the reason. */
  async #receive(signal: AbortSignal): Promise<ConnectionProblem> {
    try {
      const { status, ok, body } = await this.#controller.openStream('/cluster/events', signal);
      if (!ok || body === null) return status === 401 ? 'unauthorized' : 'unreachable';
      this.connectionProblem.value = undefined;
      for await (const event of readEvents(body)) this.#apply(event);
    } catch {
      // The controller is down or closed the connection. The caller retries.
    }
    return 'unreachable';
  }

  #apply({ event, data }: ServerEvent): void {
    if (event === 'cluster_update') this.#applyClusterUpdate(data as ClusterUpdate);
    if (event === 'node_update') this.#applyNodeUpdate(data as NodeUpdate);
  }

  #applyClusterUpdate(update: ClusterUpdate): void {
    const previous = this.latestReport.value;
    const exitedAddresses = findExitedProcesses(previous, update);
    this.latestReport.value = update;
    // The status of a process that has exited says nothing about its successor.
    this.statuses.value = new Map(
      [...this.statuses.value].filter(([address]) => !exitedAddresses.includes(address)),
    );
    for (const address of exitedAddresses) this.#showGone(address);
    this.#trackFaults(update);
  }

  #applyNodeUpdate(update: NodeUpdate): void {
    const entries = update.nodes.flatMap(({ address, status }) => {
      // A node that did not reply, such as a paused one, keeps its last status.
      const latestStatus = status ?? this.statuses.value.get(address);
      return latestStatus === undefined ? [] : [[address, latestStatus] as const];
    });
    this.statuses.value = new Map(entries);
    if (this.latestReport.value !== undefined) this.#trackFaults(this.latestReport.value);
    this.#details.update(update);
  }

  /** Shows a node as gone for `GONE_DISPLAY_MS`. */
  #showGone(address: string): void {
    if (this.#recentlyExited.value.has(address)) return;
    this.#recentlyExited.value = new Set([...this.#recentlyExited.value, address]);
    setTimeout(() => {
      this.#recentlyExited.value = new Set(
        [...this.#recentlyExited.value].filter((candidate) => candidate !== address),
      );
    }, GONE_DISPLAY_MS);
  }

  #trackFaults(update: ClusterUpdate): void {
    const state = { update, statuses: this.statuses.value };
    this.faults.value = trackFaults(this.faults.value, Date.now() / 1_000, state);
  }
}
