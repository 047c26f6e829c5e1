/** Adapts the checkers of Maelstrom workloads. A "call" is a client's request with its reply. */

import type { Ratio } from '../../base/lib/ratio.ts';
import { formatCount } from '../../base/lib/words.ts';
import { ISOLATION_LEVELS } from '../../base/model/guarantees.ts';
import { type CallRecord, readCalls } from '../../check/calls/call-history.ts';
import { judgeWorkload } from '../../check/calls/judge-workload.ts';
import type { TraceIndex } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import { WORKLOAD_NAMES, type WorkloadName } from '../../scenario/maelstrom/call-workload.ts';
import { getNodeName } from '../../scenario/maelstrom/node-names.ts';
import { nameServiceHosts } from '../../scenario/processes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import type { CheckerInput } from './checker-input.ts';

/** Creates one checker for each Maelstrom workload, keyed by workload name. */
export function createWorkloadCheckers(): Readonly<Record<WorkloadName, (run: CheckerInput) => Judgement>> {
  const entries = WORKLOAD_NAMES.map((workload) => [
    workload,
    ({ trace, scenario, wanted }: CheckerInput): Judgement => {
      // An expectation that names no isolation level, such as `holds`, asks for the strictest.
      const isolation = ISOLATION_LEVELS.find((level) => level === wanted) ?? 'strict-serializable';
      return judgeWorkload(workload, collectCalls(trace, scenario), isolation);
    },
  ]);
  // `Object.fromEntries` loses the key type; every workload name has an entry.
  return Object.fromEntries(entries) as ReturnType<typeof createWorkloadCheckers>;
}

/** Returns the calls of a run, using the node names that the programs see (n0, n1, ...). */
export function collectCalls(
  trace: TraceIndex,
  { hosts, protocol }: Pick<Scenario, 'hosts' | 'protocol'>,
): readonly CallRecord[] {
  if (hosts[0]?.process !== undefined) {
    const names = nameServiceHosts(hosts);
    return readCalls(trace, (node) => names[hostNumber(node, hosts.length) - 1] ?? '');
  }
  // Maelstrom's built-in services, such as `seq-kv`, have hosts too, but are not numbered.
  const programCount = hosts.filter(({ service }) => service === undefined).length;
  return readCalls(trace, (node) =>
    getNodeName(hostNumber(node, hosts.length), programCount, protocol?.firstNode),
  );
}

/** Checks that at least the given share of calls succeeded, despite faults. See maelstrom/checker.clj. */
export function checkSuccessfulCalls({ calls }: TraceIndex, minShare: Ratio): Judgement {
  const { numerator, denominator } = minShare;
  const failedCalls = [...calls.values()].filter(({ returned }) => !isOk(returned?.event.text));
  const okCount = calls.size - failedCalls.length;
  const summary = `${okCount} of ${formatCount(calls.size, 'request')} ok`;
  if (calls.size === 0) return { verdict: vacuous('no client sent a request'), seen: summary };
  // Cross-multiplied, so that the comparison of the fractions is exact.
  if (okCount * denominator >= numerator * calls.size) return { verdict: holds, seen: summary };
  const [firstFailure] = failedCalls;
  const events = [firstFailure?.called.event, firstFailure?.returned?.event].filter(
    (event) => event !== undefined,
  );
  const why = `${summary}; expected ${numerator}/${denominator} of them`;
  return { verdict: broken({ kind: 'too few succeeded', why, events }), seen: summary };
}

function isOk(replyText: string | undefined): boolean {
  return replyText !== undefined && (JSON.parse(replyText) as { readonly type?: unknown }).type !== 'error';
}
