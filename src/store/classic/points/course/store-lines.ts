import type { OperationKind } from '../../../../base/model/operation.ts';
import { addToList } from '../../../../check/collections.ts';

export type LoggedResult = 'success' | 'fail';

/** Selects result lines, such as `read success`, in the ticks [from, before) that have the operation's key and `value`. */
export interface ResultQuery {
  readonly verb: OperationKind;
  readonly result: LoggedResult;
  readonly from: number;
  readonly before: number;
  readonly operation: OperationLine;
  /** Empty if any value will do. */
  readonly value: string;
}

/** A client operation. `value` is the value written, or the value that a read expects. */
export interface OperationLine {
  readonly tick: number;
  readonly coordinator: string;
  readonly key: string;
  readonly value: string | undefined;
}

export interface ResultLine {
  readonly tick: number;
  readonly text: string;
  readonly writer: string;
  readonly isOfCoordinator: boolean;
  readonly verb: string;
  readonly result: string;
  readonly transaction: string | undefined;
  readonly key: string;
}

const OPERATION = /(create|read|update|delete) operation key: /i;
const RESULT = /(create|read|update|delete) (success|fail)/i;
const TICK = /\[(\d+)\]/;
const KEY = /key=(.*?)(?:, value=|$)/;
const TRANSACTION = /transID=(-?\d+)/;

/** Collects the operation and result lines of a `dbg.log`. Matches loosely, like the course's scripts. */
export class StoreLines {
  readonly #operations = new Map<string, OperationLine[]>();
  readonly #results: ResultLine[] = [];

  addLine(line: string): void {
    const operation = OPERATION.exec(line);
    if (operation !== null)
      addToList(this.#operations, (operation[1] ?? '').toLowerCase(), parseOperation(line, operation));
    const [, verb, result] = RESULT.exec(line) ?? [];
    if (verb === undefined || result === undefined) return;
    this.#results.push({
      tick: parseTick(line),
      text: line,
      writer: parseWriter(line),
      isOfCoordinator: line.includes('coordinator'),
      verb: verb.toLowerCase(),
      result: result.toLowerCase(),
      transaction: TRANSACTION.exec(line)?.[1],
      key: KEY.exec(line)?.[1] ?? '',
    });
  }

  /** Returns the operations with this verb, in time order. */
  operations(verb: OperationKind): readonly OperationLine[] {
    return (this.#operations.get(verb) ?? []).toSorted((a, b) => a.tick - b.tick);
  }

  select({ verb, result, from, before, operation, value }: ResultQuery): readonly ResultLine[] {
    return this.#list(verb, result).filter(
      ({ tick, text }) =>
        tick >= from && tick < before && text.includes(operation.key) && text.includes(value),
    );
  }

  /** Returns the success lines of each key. */
  successes(verb: OperationKind): ReadonlyMap<string, readonly ResultLine[]> {
    return Map.groupBy(this.#list(verb, 'success'), ({ key }) => key);
  }

  /**
   * Returns the lines that seem to be about an operation, whether or not they count. Those with its verb and key in its
   * ticks come first. They give its transaction, by which a line with another verb, a wrong key or a late tick is found.
   */
  listOfOperation({ verb, before, operation }: ResultQuery): readonly ResultLine[] {
    const keys = new Set([...this.#operations.values()].flat().map(({ key }) => key));
    const later = this.#results.filter(({ tick }) => tick >= operation.tick);
    const timely = later.filter((line) => line.verb === verb && line.tick < before);
    const own = timely.filter(({ key }) => key === operation.key);
    const listTransactions = (lines: readonly ResultLine[]) => new Set(lines.map((line) => line.transaction));
    const transactions = listTransactions(own);
    const foreign = listTransactions(timely.filter(({ key }) => key !== operation.key && keys.has(key)));
    const mayBelong = (line: ResultLine): boolean =>
      !own.includes(line) &&
      (line.key === operation.key || !keys.has(line.key)) &&
      (!line.isOfCoordinator || line.writer === operation.coordinator);
    // Each coordinator may count its own transactions, so a later operation may have the same number.
    const reused = listTransactions(later.filter((line) => !line.isOfCoordinator && line.tick >= before));
    const related = later.filter(
      (line) =>
        transactions.has(line.transaction) &&
        mayBelong(line) &&
        (line.tick < before || !reused.has(line.transaction)),
    );
    const keyless = timely.filter(
      (line) =>
        mayBelong(line) && !foreign.has(line.transaction) && (line.isOfCoordinator || own.length === 0),
    );
    return [...new Set([...own, ...related, ...keyless])];
  }

  #list(verb: OperationKind, result: LoggedResult): readonly ResultLine[] {
    return this.#results.filter((line) => line.verb === verb && line.result === result);
  }
}

/** Parses the text after a match of `OPERATION`: `k VALUE: v at time: 100`, where the value is optional. */
function parseOperation(line: string, match: RegExpExecArray): OperationLine {
  const [keyAndValue = ''] = line.slice(match.index + match[0].length).split(' at time', 1);
  const [key = '', value] = keyAndValue.split(' VALUE: ', 2);
  return { tick: parseTick(line), coordinator: parseWriter(line), key, value };
}

function parseTick(line: string): number {
  return Number(TICK.exec(line)?.[1]);
}

function parseWriter(line: string): string {
  return line.slice(0, line.indexOf(' '));
}
