import type { TraceWitness } from '../trace/witness.ts';
import { type CallRecord, createCallWitness, formatCallTick } from './call-history.ts';

/** Limit on enumerated sums. Beyond it, the check accepts any value between the minimum and the maximum. */
const MAX_SUMS = 100_000;

/**
 * Checks Maelstrom's counter workloads: each node's final read must equal the sum of all acknowledged adds,
 * plus any subset of the adds with an unknown outcome.
 * Source: `checker` in maelstrom/workload/pn_counter.clj.
 */
export function findWrongSum(calls: readonly CallRecord[]): TraceWitness | undefined {
  const adds = calls.filter(({ request }) => request['type'] === 'add');
  const acknowledgedSum = adds
    .filter(({ outcome }) => outcome === 'ok')
    .reduce((sum, add) => sum + getDelta(add), 0);
  const unknownDeltas = adds.filter(({ outcome }) => outcome === 'unknown').map(getDelta);
  const minSum = unknownDeltas.reduce((sum, delta) => sum + Math.min(delta, 0), acknowledgedSum);
  const maxSum = unknownDeltas.reduce((sum, delta) => sum + Math.max(delta, 0), acknowledgedSum);
  const sums = listPossibleSums(acknowledgedSum, unknownDeltas);
  const isPossible = (value: number): boolean =>
    sums === undefined ? value >= minSum && value <= maxSum : sums.has(value);
  const wrongRead = calls.find(
    ({ isFinal, request, reply }) =>
      isFinal && request['type'] === 'read' && reply !== undefined && !isPossible(Number(reply['value'])),
  );
  if (wrongRead === undefined) return undefined;
  const value = Number(wrongRead.reply?.['value']);
  const expected =
    minSum === maxSum
      ? `${acknowledgedSum}`
      : `${minSum} to ${maxSum}, depending on which unacknowledged adds took effect`;
  const why = `${wrongRead.nodeName} counts ${value} in the end (${formatCallTick(wrongRead)}); expected ${expected}`;
  // An add of the same size as the error may have been lost or applied twice.
  const error = Math.abs(value - acknowledgedSum);
  const suspectAdd = adds.find((add) => error !== 0 && Math.abs(getDelta(add)) === error);
  return createCallWitness('wrong sum', why, [suspectAdd, wrongRead]);
}

/** Returns `acknowledgedSum` plus each subset sum of `unknownDeltas`, or undefined above `MAX_SUMS` sums. */
function listPossibleSums(
  acknowledgedSum: number,
  unknownDeltas: readonly number[],
): ReadonlySet<number> | undefined {
  const sums = new Set([acknowledgedSum]);
  for (const delta of unknownDeltas) {
    for (const sum of [...sums]) sums.add(sum + delta);
    if (sums.size > MAX_SUMS) return undefined;
  }
  return sums;
}

function getDelta({ request }: CallRecord): number {
  return Number(request['delta']);
}
