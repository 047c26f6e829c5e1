import type { Listing } from '../../base/model/listing.ts';
import type { Operation } from '../../base/model/operation.ts';
import type { WatchersWorld } from './watchers.ts';

/** What `Clients` needs from its environment. The simulator's implementation is `RequestQueue`. */
export interface ClientsWorld extends WatchersWorld {
  /** While this is set, the clients begin no turn. */
  readonly holdsLoad?: boolean;
  /** The clients that wait for a reply in a burst. */
  readonly lentClients?: ReadonlySet<number>;
  /** Sends a batch of operations to a host. Each operation gets its own reply. */
  send(host: number, operations: readonly ClientOperation[]): void;
  sendListing(host: number, client: number, requestId: number, listing: Listing): void;
  /** Calls `Clients.wake(client)` after `delayTicks`. */
  scheduleWake(client: number, delayTicks: number): void;
  /** Calls `Clients.handleTimeout(client, requestId)` after `delayTicks`. */
  scheduleTimeout(client: number, requestId: number, delayTicks: number): void;
  recordTimeout(client: number, requestId: number): void;
  schedule(delayTicks: number, callback: () => void): void;
}

/** An operation with its request ID, and the client number that it has in the trace. */
export interface ClientOperation {
  readonly client: number;
  readonly request: number;
  readonly operation: Operation;
  /** If set, `operation` is a retry, and this attempt is still on its way. */
  readonly firstAttempt?: Operation;
}
