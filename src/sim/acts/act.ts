import type { Ratio } from '../../base/lib/ratio.ts';
import type { ExpectedAnswer, Operation } from '../../base/model/operation.ts';
import type { DiskState } from '../trace/crash-form.ts';
import type { AimedFault } from './aimed-fault.ts';
import type { HostAction } from './host-action.ts';
import type { HostSelector } from './host-selector.ts';
import type { LinkFault } from './link-fault.ts';

/**
 * One scheduled step of a scenario: a fault, the end of a fault, or a request from a client or operator. It
 * runs at tick `at`, after that tick's queued events. `number` is the act's ID. It also seeds the act's
 * random choices, so removing one act (as shrinking does) leaves the choices of the others unchanged.
 */
export type Act = { readonly at: number; readonly number: number } & Action;

/** An act that has not been assigned its number yet. */
export type UnnumberedAct = { readonly at: number } & Action;

/** What an act does, without its tick and number. */
export type Action =
  | { readonly kind: 'set-loss'; readonly loss: Ratio }
  /** Activates a network fault. `fault` is the ID by which `remove-fault` ends it. */
  | { readonly kind: 'install-fault'; readonly fault: number; readonly linkFault: LinkFault }
  | { readonly kind: 'remove-fault'; readonly fault: number }
  /** Cuts the hosts off from all others until `remove-fault` names the ID. With `oneWay`, they still receive. */
  | {
      readonly kind: 'isolate';
      readonly fault: number;
      readonly hosts: HostSelector;
      readonly oneWay: boolean;
      /** The hosts of the workload still reach them. */
      readonly peersOnly?: true;
    }
  | (HostAction & { readonly hosts: HostSelector })
  /** From this tick on, a fault waits for its point. */
  | { readonly kind: 'aim'; readonly aimed: AimedFault }
  /**
   * Before the tick `until`, the first host to reach one of the crash points halts there, and the others at the same one.
   * When all have halted, or `waitTicks` after the first, all go down for `downTicks`.
   */
  | {
      readonly kind: 'crash-at';
      readonly hosts: HostSelector;
      readonly points: readonly string[];
      readonly effect: 'kill' | 'crash';
      readonly unsynced?: DiskState;
      readonly until: number;
      readonly waitTicks: number;
      readonly downTicks: number;
      /** The hosts that have not halted stay down so much longer. */
      readonly lagTicks?: number;
    }
  /** Cancels, pauses or resumes the pending ring change, if there is one. */
  | { readonly kind: 'steer'; readonly command: RingChangeCommand }
  /** Ends all faults: repairs the network, clocks and disks, brings all hosts up and resumes a paused ring change. */
  | { readonly kind: 'heal' }
  | {
      readonly kind: 'request';
      /** The index of this client request within the scenario, from 0. */
      readonly request: number;
      readonly operation: Operation;
      /** What a read should return, if that is checked. For a write, the value written. */
      readonly expected: string | null;
      /** The read should find no value. Without this flag, a null `expected` means that the result is not checked. */
      readonly absent?: true;
      readonly expectedAnswer?: ExpectedAnswer;
      /** The number of the host that receives the request. Defaults to a random live host. */
      readonly by?: number;
      /** For services: an additional client of the workload sends it, by the adapter or the routes. */
      readonly viaWorkload?: true;
      /** An idle client of the load sends it instead. If none is idle, it is dropped. */
      readonly borrowsClient?: true;
      /** A user has added it in a fork, so the stated results of other requests do not allow for it. */
      readonly isAdded?: true;
    }
  | ({ readonly kind: 'burst' } & Burst)
  /** A client calls a program that speaks the Maelstrom protocol. */
  | ({ readonly kind: 'call' } & ProgramCall);

export type CrashAtAct = Extract<Act, { readonly kind: 'crash-at' }>;

/** The fields are those of the entry `burst`. */
export interface Burst {
  readonly operations: number;
  readonly reads?: Ratio;
  readonly waves?: number;
}

export function isBusyAct({ kind }: Act): boolean {
  return kind === 'burst' || kind === 'preempt' || kind === 'withhold';
}

/** A client request to a program that speaks the Maelstrom protocol (Jepsen's JSON workbench). */
export interface ProgramCall {
  /** The client's number. A client has one call in flight at most; a call made while it waits is skipped. */
  readonly client: number;
  /** The number of the host that receives the call. */
  readonly by: number;
  /** The message body as JSON, without its message ID. */
  readonly body: string;
  readonly timeoutTicks: number;
  /** Marks a read of the final state, which is never skipped. */
  readonly isFinal?: true;
}

/** An operator command for a pending ring change: `halt` pauses it and `go-on` resumes it. */
export type RingChangeCommand = 'cancel' | 'halt' | 'go-on';
