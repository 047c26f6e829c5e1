/** Connects the checkers of Maelstrom's workloads to a run. */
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
import { hostNumber } from '../sim/identity.ts';
import type { CheckerInput } from './checker-input.ts';

/** The checkers of calls to programs, by the names of their workloads. */
export function createWorkloadCheckers(): Readonly<
  Record<MaelstromWorkload, (run: CheckerInput) => Judgement>
> {
  const entries = WORKLOAD_NAMES.map((workload) => [
    workload,
    ({ trace, scenario, wanted }: CheckerInput): Judgement => {
      const isolation = ISOLATION_LEVELS.find((level) => level === wanted) ?? 'strict-serializable';
      return judgeWorkload(workload, collectCalls(trace, scenario), isolation);
    },
  ]);
  return Object.fromEntries(entries) as ReturnType<typeof createWorkloadCheckers>;
}

/** The calls of a run, with nodes named as the programs know them. */
export function collectCalls(trace: TraceIndex, { hosts }: Pick<Scenario, 'hosts'>): readonly CallRecord[] {
  const programs = hosts.filter(({ service }) => service === undefined).length;
  return readCalls(trace, (node) => getNodeName(hostNumber(node, hosts.length), programs));
}

/** Checks that a share of all requests succeeds, whatever the faults. Source: maelstrom/checker.clj. */
export function checkSuccessfulCalls({ calls }: TraceIndex, { numerator, denominator }: Ratio): Judgement {
  const allCalls = [...calls.values()];
  const failedCalls = allCalls.filter(({ returned }) => !isOk(returned?.event.text));
  const okCount = allCalls.length - failedCalls.length;
  const seen = `${okCount} of ${count(allCalls.length, 'request')} ok`;
  if (allCalls.length === 0) return { verdict: vacuous('no client sent a request'), seen };
  if (okCount * denominator >= numerator * allCalls.length) return { verdict: holds, seen };
  const events = failedCalls
    .slice(0, 1)
    .flatMap(({ called, returned }) => [called.event, ...(returned === undefined ? [] : [returned.event])]);
  const why = `${seen}; expected ${numerator}/${denominator} of them`;
  return { verdict: broken({ kind: 'too few succeeded', why, events }), seen };
}

function isOk(text: string | undefined): boolean {
  return text !== undefined && (JSON.parse(text) as { readonly type?: unknown }).type !== 'error';
}
