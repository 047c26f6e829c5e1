import type { OperationBar } from '../../explore/recorded/playback.ts';

/** An operation with another result in a fork. */
export interface ChangedResult {
  readonly request: number;
  readonly before: OperationBar;
  readonly now: OperationBar;
}

/** Finds the operations whose result differs between a run and its fork, in the order of their requests. */
export function findChangedResults(
  before: readonly OperationBar[],
  now: readonly OperationBar[],
): readonly ChangedResult[] {
  const beforeByRequest = new Map(before.map((bar) => [bar.request, bar]));
  return now.flatMap((bar) => {
    const earlier = beforeByRequest.get(bar.request);
    const isUnchanged = earlier === undefined || earlier.text !== bar.text || earlier.result === bar.result;
    return isUnchanged ? [] : [{ request: bar.request, before: earlier, now: bar }];
  });
}

/** Describes the effect of a fork on clients in one sentence. */
export function describeChangedResults(changed: readonly ChangedResult[]): string {
  const first = changed.find(({ before }) => before.end === 'failed') ?? changed[0];
  if (first === undefined) return 'Clients notice nothing of it: every operation ends as before';
  const { before, now } = first;
  const others = changed.length - 1;
  const rest =
    others === 0
      ? ''
      : `, and ${others} more ${others === 1 ? 'operation ends' : 'operations end'} differently`;
  const how =
    before.end === now.end
      ? `ends with ${now.result} now, instead of ${before.result}`
      : `${now.end === 'failed' ? 'fails' : now.end === 'ok' ? 'succeeds' : 'ends differently'} now (${now.result})`;
  return `“${now.text}” at tick ${now.from} ${how}${rest}`;
}
