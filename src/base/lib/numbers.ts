declare const brand: unique symbol;

/** A branded (nominal) type: a `T` at run time, but the compiler rejects a plain `T` or another brand. */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };

// Branded number types shared by the store's nodes, the simulator and the trace.

/**
 * A node's ID: an integer from 1 to 2^31 − 1 that is stored on its disk and survives restarts. A node that
 * loses its disk gets a new ID. The simulator or the server maps IDs to addresses.
 */
export type NodeId = Brand<number, 'NodeId'>;
/** A point in time: a non-negative integer number of ticks on some node's clock. */
export type Tick = Brand<number, 'Tick'>;
/** A duration: a non-negative integer number of ticks. In a live cluster, one tick is one millisecond. */
export type Ticks = Brand<number, 'Ticks'>;
/** A timer ID chosen by the node. Setting a timer that is already active reschedules it. */
export type Timer = Brand<number, 'Timer'>;

/** Returns the smallest number that is more than half of `count`. */
export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}
