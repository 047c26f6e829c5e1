/** Finds the line that has made a count wrong. What only the strict rules forbid costs no points, and is no reason. */
import { must } from '../../../../base/lib/assert.ts';
import { formatCount, joinWithAnd } from '../../../../base/lib/words.ts';
import type { ResultLine, ResultQuery, StoreLines } from './store-lines.ts';

export interface CountCause {
  readonly text: string;
  /** The line that the text quotes. */
  readonly line?: string;
}

const MAX_QUOTED_LENGTH = 160;

/** @param counted the lines that `query` has selected, whose number is none of `allowedCounts` */
export function explainCount(
  lines: StoreLines,
  query: ResultQuery,
  counted: readonly ResultLine[],
  allowedCounts: readonly number[],
): CountCause {
  if (counted.length > Math.max(...allowedCounts)) return explainSurplus(counted, query);
  const strays = lines.listOfOperation(query).filter((line) => !counted.includes(line));
  const replicas = counted.filter(({ isOfCoordinator }) => !isOfCoordinator);
  const decisions = strays.filter(({ isOfCoordinator }) => isOfCoordinator);
  // The late decision of the previous operation has the same key.
  const decision =
    decisions.find(({ transaction }) => transaction === counted[0]?.transaction) ?? decisions[0];
  const { coordinator } = query.operation;
  const silence = `the coordinator, ${coordinator}, logs no result`;
  // The coordinator owes one line, and the replicas owe the others.
  if (replicas.length >= Math.min(...allowedCounts) - 1)
    return decision ? quote(`this line ${describeFlaw(decision, query)}`, decision) : { text: silence };
  const [stray, ...others] = strays.filter(({ isOfCoordinator }) => !isOfCoordinator);
  if (stray !== undefined) {
    const more =
      others.length > 0 ? `, and so ${others.length === 1 ? 'does' : 'do'} ${others.length} more` : '';
    const isAlike = others.every((other) => describeFlaw(other, query) === describeFlaw(stray, query));
    return quote(`this line ${describeFlaw(stray, query)}${isAlike ? more : ''}`, stray);
  }
  const writers = joinWithAnd(replicas.map(({ writer }) => writer));
  const logged =
    replicas.length === 0
      ? 'no replica logs a result'
      : `only ${formatCount(replicas.length, 'replica logs', 'replicas log')} a result, ${writers}`;
  if (decision) return quote(`${logged}, and this line ${describeFlaw(decision, query)}`, decision);
  return { text: counted.length > replicas.length ? logged : `${logged}, and ${silence}` };
}

function explainSurplus(counted: readonly ResultLine[], { operation }: ResultQuery): CountCause {
  const authors = new Map<string, ResultLine>();
  const repeated = counted.find(
    (line) => authors.getOrInsert(`${line.writer} ${line.isOfCoordinator}`, line) !== line,
  );
  if (repeated) return quote('this line is not the first of its node', repeated);
  const usurper = counted.find(
    ({ writer, isOfCoordinator }) => isOfCoordinator && writer !== operation.coordinator,
  );
  if (usurper) return quote(`the coordinator is ${operation.coordinator}, so this line is too many`, usurper);
  const last = counted.findLast(({ isOfCoordinator }) => !isOfCoordinator);
  return quote('this line is too many', must(last, "a replica's line"));
}

export function quote(text: string, { text: line }: Pick<ResultLine, 'text'>): CountCause {
  const shown = line.length > MAX_QUOTED_LENGTH ? `${line.slice(0, MAX_QUOTED_LENGTH)}…` : line;
  return { text: `${text}: "${shown}"`, line };
}

/** Says why a line of the operation does not count. */
function describeFlaw(
  line: ResultLine,
  { verb, result, from, before, operation, value }: ResultQuery,
): string {
  const hasKey = line.text.includes(operation.key);
  const flaws = [
    line.verb !== verb && `says ${line.verb}`,
    line.result !== result && `says ${line.result}`,
    !hasKey && `has ${line.key === '' ? 'an empty' : 'another'} key instead of ${operation.key}`,
    hasKey && line.result === result && !line.text.includes(value) && `lacks the value ${value}`,
    !(line.tick >= from && line.tick < before) && `comes after the next operation, at tick ${before}`,
  ].filter((flaw) => flaw !== false);
  return joinWithAnd(flaws) || `has another key than ${operation.key}`;
}
