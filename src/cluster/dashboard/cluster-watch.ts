import { ref, shallowRef } from 'vue';
import type { ControllerClient } from './controller-client.ts';
import { type Fault, trackFaults } from './faults.ts';
import { readEvents } from './read-events.ts';
import type { ClusterState, ClusterUpdate, NodeUpdate } from './updates.ts';

/** Delay before reconnecting after the event stream closes. */
const RECONNECT_MS = 1_000;
/** The controller sends a heartbeat every 2 s. One that is frozen keeps its connections open. */
const MAX_SILENCE_MS = 5_000;

type ConnectionProblem = 'no-token' | 'wrong-token' | 'unreachable';

/**
 * Subscribes to the cluster controller's server-sent events and exposes them as reactive state for the live
 * cluster page. It reconnects automatically, and disconnects while the page is hidden.
 */
export class ClusterWatch {
  /** Undefined while the stream is down, since nothing is known then. */
  readonly state = shallowRef<ClusterState>();
  /** The faults of the last hour, newest first. */
  readonly faults = shallowRef<readonly Fault[]>([]);
  /** Why the stream is down; undefined while connected. */
  readonly connectionProblem = ref<ConnectionProblem>();
  readonly #controller: ControllerClient;
  #connection = new AbortController();

  constructor(controller: ControllerClient) {
    this.#controller = controller;
  }

  start(): void {
    document.addEventListener('visibilitychange', this.reconnect);
    this.reconnect();
  }

  stop(): void {
    document.removeEventListener('visibilitychange', this.reconnect);
    this.#connection.abort();
  }

  /** A hidden page stays disconnected, because browsers allow only six connections per server across all tabs. */
  readonly reconnect = (): void => {
    this.#connection.abort();
    this.#forgetState();
    if (document.hidden) return;
    this.#connection = new AbortController();
    void this.#keepConnected(this.#connection.signal);
  };

  /** A fault may be detected or overcome while the stream is down, so its missing times stay unknown. */
  #forgetState(): void {
    this.state.value = undefined;
    this.faults.value = this.faults.value.map((fault) => ({ ...fault, isObserved: false }));
  }

  async #keepConnected(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const connectionProblem = await this.#receive(signal);
      if (signal.aborted) return;
      this.connectionProblem.value = connectionProblem;
      this.#forgetState();
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_MS));
    }
  }

  /** Applies events until the connection ends, and returns the reason. */
  async #receive(signal: AbortSignal): Promise<ConnectionProblem> {
    const silence = new AbortController();
    let timer = 0;
    const restartTimer = () => {
      clearTimeout(timer);
      timer = window.setTimeout(() => silence.abort(), MAX_SILENCE_MS);
    };
    try {
      restartTimer();
      const anySignal = AbortSignal.any([signal, silence.signal]);
      const { status, ok, body } = await this.#controller.openStream('/cluster/events', anySignal);
      if (status === 401) return this.#controller.token === '' ? 'no-token' : 'wrong-token';
      if (!ok || body === null) return 'unreachable';
      this.connectionProblem.value = undefined;
      const connectedAt = Date.now() / 1_000;
      const latest = new Map<string, unknown>();
      for await (const events of readEvents(body)) {
        restartTimer();
        for (const { event, data } of events) latest.set(event, data);
        if (events.length > 0 && latest.has('node_update')) this.#apply(latest, connectedAt);
      }
    } catch {
      // The controller is down or closed the connection. The caller retries.
    }
    return 'unreachable';
  }

  #apply(events: ReadonlyMap<string, unknown>, connectedAt: number): void {
    const { nodes } = events.get('node_update') as NodeUpdate;
    const statuses = new Map(
      nodes.flatMap(({ address, status, warning }) =>
        status === null ? [] : [[address, { ...status, warning }] as const],
      ),
    );
    this.state.value = { update: events.get('cluster_update') as ClusterUpdate, statuses };
    this.faults.value = trackFaults(this.faults.value, Date.now() / 1_000, this.state.value, connectedAt);
  }
}
