/** Single reads and writes of a workload's own kind, for the code that examines a cluster apart from the load. */

import type { Dice } from '../../base/lib/random.ts';
import type { Script } from '../../base/lib/script.ts';
import type { WorkloadPlan } from '../workloads/workload-plan.ts';

/** Which of the workload's clients sends a request, from 1, and to which host. */
export interface Route {
  readonly client: number;
  readonly host: number;
}

export interface ClusterClient {
  /** Whether no operation of the load is in flight, or none of this client. */
  isIdle(client?: number): boolean;
  /** For a workload of calls: plays one more turn of the load. */
  playTurn?(client: number, dice: Dice): Script<void>;
  /** Returns whether the host has served the key, with a value or without one. */
  read(route: Route, key: string): Script<boolean>;
  /** Writes something new, and returns whether that was acknowledged. */
  write(route: Route, key?: string): Script<boolean>;
  /** Returns keys for `write` that nothing has used. They are undefined if this kind of workload names its own. */
  nameNewKeys(count: number): readonly (string | undefined)[];
}

/**
 * Returns the client's number in the trace. It is a new one for each host, since a client that changes its host is not
 * promised its own writes. Divided by the number of clients, it leaves the same remainder as `client`.
 */
export function numberSession({ clients, batch = 1, watch }: WorkloadPlan, { client, host }: Route): number {
  return client + clients * (batch + (watch?.watcherCount ?? 0) + host - 1);
}
