import type { OperationKind } from '../../../core/operation.ts';
import { addToList } from '../../collections.ts';

export type LoggedResult = 'success' | 'fail';

/** Selects lines such as `read success` from tick `from` to before tick `before`, which contain all these words. */
export interface ResultQuery {
  readonly verb: OperationKind;
  readonly result: LoggedResult;
  readonly from: number;
  readonly before: number;
  readonly words: readonly string[];
}

/** An operation of a client; `value` is the written or expected one. */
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

/** The operations of clients, and the lines about their results, as text of any program. */
export class StoreLines {
  readonly #operations = new Map<string, OperationLine[]>();
  /** By words in lower case, such as `read success`. */
  readonly #results = new Map<string, ResultLine[]>();

  addLine(line: string): void {
    const operation = OPERATION.exec(line);
    if (operation !== null)
      addToList(this.#operations, (operation[1] ?? '').toLowerCase(), parseOperation(line, operation));
    const [result] = RESULT.exec(line) ?? [];
    if (result !== undefined)
      addToList(this.#results, result.toLowerCase(), { tick: parseTick(line), text: line });
  }

  /** The operations with this verb, in order of time. */
  operations(verb: OperationKind): readonly OperationLine[] {
    return (this.#operations.get(verb) ?? []).toSorted((one, other) => one.tick - other.tick);
  }

  count({ verb, result, from, before, words }: ResultQuery): number {
    const resultLines = this.#results.get(`${verb} ${result}`) ?? [];
    return resultLines.filter(
      ({ tick, text }) => tick >= from && tick < before && words.every((word) => text.includes(word)),
    ).length;
  }

  /** The number of lines of success for each key. */
  successes(verb: OperationKind): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const { text } of this.#results.get(`${verb} success`) ?? []) {
      const key = KEY.exec(text)?.[1] ?? '';
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
    return counts;
  }
}

/** Parses the text after the words of an operation: `k VALUE: v at time: 100`, or the same without a value. */
function parseOperation(line: string, { 0: words, index }: RegExpExecArray): OperationLine {
  const [keyAndValue = ''] = line.slice(index + words.length).split(' at time', 1);
  const [key = '', value] = keyAndValue.split(' VALUE: ', 2);
  return { tick: parseTick(line), key, value };
}

function parseTick(line: string): number {
  return Number(TICK.exec(line)?.[1]);
}
