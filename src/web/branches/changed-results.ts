import type { OperationBar } from '../../runner/report/recording/playback.ts';
import { FIRST_PROBE_ID } from '../../sim/scenario/workload.ts';

/** A client operation whose result differs between a run (`before`) and a rerun with changes (`after`). */
export interface ChangedResult {
  /** The request number, which is the same in both runs. */
  readonly request: number;
  /** Undefined for a request that the user has added. */
  readonly before: OperationBar | undefined;
  readonly after: OperationBar;
}

/** Returns the operations of a fork that the user has added, or that end differently, in request order. */
export function findChangedResults(
  before: readonly OperationBar[],
  after: readonly OperationBar[],
): readonly ChangedResult[] {
  const beforeByRequest = new Map(before.map((bar) => [bar.request, bar]));
  return after.flatMap((bar): readonly ChangedResult[] => {
    const original = beforeByRequest.get(bar.request);
    if (bar.request >= FIRST_PROBE_ID && original?.text !== bar.text)
      return [{ request: bar.request, before: undefined, after: bar }];
    // If the text differs, the request number belongs to another operation in the fork.
    const isSkipped = original === undefined || original.text !== bar.text || original.result === bar.result;
    return isSkipped ? [] : [{ request: bar.request, before: original, after: bar }];
  });
}

/** Summarizes a fork's effect on clients in one sentence, preferring an added or formerly failed operation. */
export function describeChangedResults(changes: readonly ChangedResult[]): string {
  const first =
    changes.find(({ before }) => before === undefined) ??
    changes.find(({ before }) => before?.end === 'failed') ??
    changes[0];
  if (first === undefined) return 'Clients notice nothing of it: every operation ends as before';
  const { before, after } = first;
  const otherCount = changes.length - 1;
  const subject = otherCount === 1 ? 'operation ends' : 'operations end';
  const suffix = otherCount === 0 ? '' : `, and ${otherCount} more ${subject} differently`;
  return `“${after.text}” at tick ${after.from} ${describeNewResult(before, after)}${suffix}`;
}

function describeNewResult(before: OperationBar | undefined, after: OperationBar): string {
  if (before === undefined) return `ends with ${after.result}`;
  if (before.end === after.end) return `ends with ${after.result} now, instead of ${before.result}`;
  if (after.end === 'failed') return `fails now (${after.result})`;
  if (after.end === 'ok') return `succeeds now (${after.result})`;
  return `ends differently now (${after.result})`;
}
