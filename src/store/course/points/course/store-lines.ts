import type { OperationKind } from '../../../../base/model/operation.ts';
import { addToList } from '../../../../check/collections.ts';

export type LoggedResult = 'success' | 'fail';

/** Selects result lines, such as `read success`, in the ticks [from, before) that have all `substrings`. */
export interface ResultQuery {
  readonly verb: OperationKind;
  readonly result: LoggedResult;
  readonly from: number;
  readonly before: number;
  readonly substrings: readonly string[];
}

/** A client operation. `value` is the value written, or the value that a read expects. */
interface OperationLine {
  readonly tick: number;
  readonly key: string;
  readonly value: string | undefined;
}

interface ResultLine {
  readonly tick: number;
  readonly text: string;
}

const OPERATION = /(create|read|update|delete) operation key: /i;
const RESULT = /(create|read|update|delete) (success|fail)/i;
const TICK = /\[(\d+)\]/;
const KEY = /key=(.*?)(?:, value=|$)/;

/** Collects the operation and result lines of a `dbg.log`. Matches loosely, like the course's scripts. */
export class StoreLines {
  readonly #operations = new Map<string, OperationLine[]>();
  /** Keyed by the lowercase verb and result, such as `read success`. */
  readonly #results = new Map<string, ResultLine[]>();

  addLine(line: string): void {
    const operation = OPERATION.exec(line);
    if (operation !== null)
      addToList(this.#operations, (operation[1] ?? '').toLowerCase(), parseOperation(line, operation));
    const [result] = RESULT.exec(line) ?? [];
    if (result !== undefined)
      addToList(this.#results, result.toLowerCase(), { tick: parseTick(line), text: line });
  }

  /** Returns the operations with this verb, in time order. */
  operations(verb: OperationKind): readonly OperationLine[] {
    return (this.#operations.get(verb) ?? []).toSorted((a, b) => a.tick - b.tick);
  }

  count({ verb, result, from, before, substrings }: ResultQuery): number {
    const resultLines = this.#results.get(`${verb} ${result}`) ?? [];
    return resultLines.filter(
      ({ tick, text }) =>
        tick >= from && tick < before && substrings.every((substring) => text.includes(substring)),
    ).length;
  }

  /** Returns the number of success lines for each key. */
  successes(verb: OperationKind): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const { text } of this.#results.get(`${verb} success`) ?? []) {
      const key = KEY.exec(text)?.[1] ?? '';
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
    return counts;
  }
}

/** Parses the text after a match of `OPERATION`: `k VALUE: v at time: 100`, where the value is optional. */
function parseOperation(line: string, match: RegExpExecArray): OperationLine {
  const [keyAndValue = ''] = line.slice(match.index + match[0].length).split(' at time', 1);
  const [key = '', value] = keyAndValue.split(' VALUE: ', 2);
  return { tick: parseTick(line), key, value };
}

function parseTick(line: string): number {
  return Number(TICK.exec(line)?.[1]);
}
