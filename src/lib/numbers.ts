declare const brand: unique symbol;

/**
 * A nominal type: a `T` that only the function beside its declaration creates, so that no other `T` is accepted in
 * its place.
 */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };

// Types of numbers that nodes, the simulator and the trace exchange. Each has a type of its own, so that none is used
// in place of another.

/**
 * The stable identity of a node: an integer in 1 … 2^31 − 1, kept on its disk. A node that lost its disk
 * starts under a new identity. Only what runs the node, the simulator or a server, knows its address.
 */
export type NodeId = Brand<number, 'NodeId'>;
/** A moment on one clock. Unit: ticks since that clock began; a safe integer ≥ 0. */
export type Tick = Brand<number, 'Tick'>;
/** A span of time. Unit: ticks; a safe integer ≥ 0. Live, one tick is one millisecond. */
export type Ticks = Brand<number, 'Ticks'>;
/** The number that a node gives to a timer. Setting an active timer again replaces its time. */
export type Timer = Brand<number, 'Timer'>;
