import type { Operation } from '../core/operation.ts';
import type { Ratio } from '../lib/ratio.ts';
import type { HostAction } from './faults/host-faults.ts';
import type { LinkFault } from './faults/link-faults.ts';
import type { HostSelector } from './host-selector.ts';

/**
 * A change that the scenario makes at a tick, after the deliveries and steps of that tick. `number` identifies
 * the act in random choices, so that leaving out one act changes no other.
 */
export type Act = { readonly at: number; readonly number: number } & Action;

/** What an act does: all of it but its time and number. */
export type Action =
  | { readonly kind: 'set-loss'; readonly loss: Ratio }
  /** `fault` is the number of the installation, for its removal. */
  | { readonly kind: 'install-fault'; readonly fault: number; readonly linkFault: LinkFault }
  | { readonly kind: 'remove-fault'; readonly fault: number }
  /** Cuts hosts off from all others, until the fault is removed. `oneWay`: packets to them still arrive. */
  | {
      readonly kind: 'isolate';
      readonly fault: number;
      readonly hosts: HostSelector;
      readonly oneWay: boolean;
    }
  | (HostAction & { readonly hosts: HostSelector })
  /** Changes the course of the pending ring change, if there is one. */
  | { readonly kind: 'steer'; readonly how: Steering }
  /** Ends all faults: all hosts run, with correct clocks and sound disks, and no ring change is paused. */
  | { readonly kind: 'heal' }
  | {
      readonly kind: 'request';
      /** Number of the client operation in the scenario, counted from 0. */
      readonly request: number;
      readonly operation: Operation;
      /** The written value, or the one that a read should return. */
      readonly expected: string | null;
      /** The read should find nothing. If `expected` is null and this is missing, the result is not checked. */
      readonly absent?: true;
      /** The host that gets the request; by default a random running one. */
      readonly by?: number;
    }
  /** A client calls a program that speaks the protocol of Maelstrom. */
  | ({ readonly kind: 'call' } & ProgramCall);

/** A request to a program that speaks the protocol of Maelstrom. */
export interface ProgramCall {
  /** Number of the client. It waits for one reply at a time: a call during the wait is skipped. */
  readonly client: number;
  /** The host that gets the call. */
  readonly by: number;
  /** The message as JSON, without its number. */
  readonly body: string;
  readonly timeoutTicks: number;
  /** The call reads the final state, and is never skipped. */
  readonly isFinal?: true;
}

/** A pending change of the ring is undone, paused or resumed. */
export type Steering = 'cancel' | 'halt' | 'go-on';
