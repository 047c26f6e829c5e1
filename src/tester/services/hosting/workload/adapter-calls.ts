/** The calls of an adapter's functions other than reads and writes, and what their results mean. */

import type { AdapterFunction } from '../../../../sim/workloads/adapter-function.ts';
import type { CallOutcome } from '../../../../sim/workloads/workload.ts';
import type { AdapterCall } from '../../kernel/program.ts';

export const LEADS_CALL: AdapterCall<boolean> = {
  name: 'leads',
  fields: {},
  toOutcome: (result, reject) =>
    typeof result === 'boolean' ? result : reject('true if the host leads, and false if not'),
  ifThrown: false,
  ifMissing: false,
};

/** Deletes a key that nothing uses. The outcome says whether the adapter has that function. */
export const TRIAL_DELETE_CALL: AdapterCall<boolean> = {
  name: 'delete',
  fields: { key: 'k0r' },
  toOutcome: () => true,
  ifThrown: true,
  ifMissing: false,
};

/** The outcome says why the action has failed, and is undefined if it has succeeded. */
export function createActionCall(name: string, hosts: readonly string[]): AdapterCall<string | undefined> {
  return {
    name,
    fields: { hosts },
    toOutcome: (result) => (result === false ? `${name} returns false` : undefined),
    ifThrown: undefined,
    fromError: String,
  };
}

export function createWorkloadCall(call: AdapterFunction<CallOutcome>): AdapterCall<CallOutcome> {
  return {
    ...call,
    toOutcome: (result, reject) => (result === false ? 'failed' : call.toOutcome(result, reject)),
    ifThrown: 'unknown',
  };
}
