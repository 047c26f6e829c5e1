/**
 * Adapts the Maelstrom workload checkers to `CheckerInput`. A "call" is a client's request to a Maelstrom
 * program, together with its reply.
 */
import type { CallRecord } from '../check/calls/call-history.ts';
import { readCalls } from '../check/calls/call-history.ts';
import { judgeWorkload } from '../check/calls/judge-workload.ts';
import type { TraceIndex } from '../check/trace/trace-index.ts';
import type { Judgement } from '../check/trace/witness.ts';
import { ISOLATION_LEVELS } from '../check/transactions/isolation.ts';
import { broken, holds, vacuous } from '../check/verdict.ts';
import type { Ratio } from '../lib/ratio.ts';
import { count } from '../lib/words.ts';
import type { MaelstromWorkload } from '../scenario/maelstrom/call-workload.ts';
import { WORKLOAD_NAMES } from '../scenario/maelstrom/call-workload.ts';
import { getNodeName } from '../scenario/maelstrom/node-names.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { hostNumber } from '../sim/node-ids.ts';
import type { CheckerInput } from './checker-input.ts';

/** Creates one checker for each Maelstrom workload, keyed by workload name. */
export function createWorkloadCheckers(): Readonly<
  Record<MaelstromWorkload, (run: CheckerInput) => Judgement>
> {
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
export function collectCalls(trace: TraceIndex, { hosts }: Pick<Scenario, 'hosts'>): readonly CallRecord[] {
  const programCount = hosts.filter(({ service }) => service === undefined).length;
  return readCalls(trace, (node) => getNodeName(hostNumber(node, hosts.length), programCount));
}

/**
 * Checks that at least the given fraction of calls succeeded, regardless of faults. See
 * maelstrom/checker.clj.
 */
export function checkSuccessfulCalls({ calls }: TraceIndex, { numerator, denominator }: Ratio): Judgement {
  const allCalls = [...calls.values()];
  const failedCalls = allCalls.filter(({ returned }) => !isOk(returned?.event.text));
  const okCount = allCalls.length - failedCalls.length;
  const seen = `${okCount} of ${count(allCalls.length, 'request')} ok`;
  if (allCalls.length === 0) return { verdict: vacuous('no client sent a request'), seen };
  // Cross-multiplied, so that the comparison of the fractions is exact.
  if (okCount * denominator >= numerator * allCalls.length) return { verdict: holds, seen };
  // The first failed call serves as the witness.
  const events = failedCalls
    .slice(0, 1)
    .flatMap(({ called, returned }) => [called.event, ...(returned === undefined ? [] : [returned.event])]);
  const why = `${seen}; expected ${numerator}/${denominator} of them`;
  return { verdict: broken({ kind: 'too few succeeded', why, events }), seen };
}

function isOk(replyText: string | undefined): boolean {
  return replyText !== undefined && (JSON.parse(replyText) as { readonly type?: unknown }).type !== 'error';
}
