/** What a run without faults has shown of a cluster. All seeds share it, and `tester/services/baseline` measures it. */

import type { ErrorCause } from '../../base/lib/error-cause.ts';
import type { Caveat } from '../../base/model/caveat.ts';
import type { RecoveryNorm } from '../../base/model/host-counts.ts';
import type { CheckerName } from '../../scenario/expectation.ts';
import type { Failover } from './rounds/failover.ts';
import type { Framing } from './store-api.ts';

export interface Baseline {
  /** Absent for a custom protocol, and if an error has ended the run. A saved finding has nothing else. */
  readonly norm?: Norm;
  readonly failover?: Failover | undefined;
  /** The failover time before it was raised to its floor. */
  readonly takeoverTicks?: number;
  /** How long after the planned start of the load the cluster began to accept writes. */
  readonly startTicks?: number;
  /** How long a slow operation takes. */
  readonly operationTicks?: number;
  /** Among how many hosts the keys are divided, if each refuses the others' keys. */
  readonly ownerCount?: number;
  readonly writesFiles?: boolean;
  /** Whether a value was seen in the files of several hosts, or else on more hosts than a gateway and one node. */
  readonly showsCopies?: boolean;
  /** One key with the hosts that store it, if these are several. */
  readonly replicas?: { readonly key: string; readonly hosts: readonly number[] } | undefined;
  /** Whether the hosts that serve a key all get its value from the same host. */
  readonly forwardsReads?: boolean;
  /** Why the `state` of a service can neither pass nor fail. */
  readonly stateProblem?: string | undefined;
  /** Whether the workload has a request or a function that deletes. */
  readonly canDelete?: boolean;
  /** What was learned, for people. */
  readonly lines?: readonly string[];
  readonly failures?: readonly BaselineFailure[];
  /** The kinds of errors that the healthy cluster has printed or sent, as hashes. */
  readonly usualErrors?: readonly number[];
  /** Why no run can pass, although one can fail. */
  readonly reasons?: readonly string[];
  /** The unfamiliar responses behind one of these reasons. */
  readonly guesses?: readonly Caveat[] | undefined;
  /** Set if no written value came back, so that faults would test nothing. */
  readonly obstacle?: Obstacle;
}

/** What the cluster must do again after the faults, and how its responses are read. */
export interface Norm extends RecoveryNorm {
  readonly responses?: LearnedResponses;
}

/** All lists but `values` hold kinds of responses, as `getKind` formats them. */
export interface LearnedResponses {
  /** The places of the value in the response to a read, as in a route. Without any, it is the exact body. */
  readonly values: readonly string[];
  readonly missing: readonly string[];
  /** Errors that reads got for keys without a value. */
  readonly missingOrErrors?: readonly string[];
  readonly readErrors: readonly string[];
  readonly acknowledgements: readonly string[];
  readonly writeErrors: readonly string[];
  /** The acknowledgements of these operations, if the workload has them. */
  readonly cas?: readonly string[];
  readonly delete?: readonly string[];
  readonly update?: readonly string[];
  /** The responses to the deletion or update of a missing key. */
  readonly missingForWrites?: readonly string[];
  /** Absent in a finding of 0.6.0. */
  readonly details?: LearnedDetails;
  readonly framing?: Framing;
}

/** The numbers, flags and texts that the kinds leave out, as `name=value`. Those of errors tell them from acknowledgements. */
export type LearnedDetails = Readonly<
  Record<'acknowledgements' | 'writeErrors' | 'values' | 'missing', readonly string[]>
>;

export const NOTHING_LEARNED: LearnedResponses = {
  values: [],
  missing: [],
  readErrors: [],
  acknowledgements: [],
  writeErrors: [],
};

/** A checker that has failed without any fault, with its witness but for the events. */
export interface BaselineFailure extends ErrorCause {
  readonly checker: CheckerName;
  readonly kind: string;
  readonly why: string;
  readonly node?: number;
}

export interface Obstacle {
  readonly problem: string;
  /** Requests with their responses. */
  readonly evidence: readonly string[];
  /** The path of the field to change in the scenario, and how. */
  readonly field: readonly string[];
  readonly advice: string;
}

export function listBaselineRemarks({ baseline }: { readonly baseline?: Baseline }): readonly string[] {
  return (baseline?.lines ?? []).map((line) => `baseline: ${line}`);
}

/** Returns what a saved finding states. A sick baseline is no norm, so such a finding measures its own. */
export function toBaselineField({
  norm,
  failures = [],
  reasons = [],
  obstacle,
  stateProblem,
}: Baseline = {}): Norm | boolean {
  return failures.length + reasons.length > 0 || (obstacle ?? stateProblem) !== undefined || (norm ?? false);
}
