import { operationsNear } from '../../../check/history/client-operations.ts';
import type { EventTable } from '../../../check/history/event-table.ts';
import type { DependencyStep } from '../../../check/models/object-model.ts';
import type { ClientOperation } from '../../../check/operation.ts';
import { type CheckedHistory, formatClaim } from './check.ts';
import { formatClientOperation } from './client-operation.ts';

/** An operation as a bar. `from` and `to` are the ranks of its call and return among the drawn events. */
export interface HistoryBar {
  readonly process: string;
  readonly from: number;
  /** Undefined if the operation never returned. */
  readonly to?: number;
  readonly text: string;
  readonly outcome: ClientOperation['outcome'];
  /** The operation's location in the file, such as `line 7`. */
  readonly place: string;
  /** The operation's index among those that prove the violation; undefined if it is not one of them. */
  readonly proof?: number;
}

/** A checked operation history, as the dashboard renders it. HTML reports embed it as JSON. */
export interface HistoryReport {
  readonly name: string;
  readonly verdict: 'holds' | 'broken' | 'undecided';
  /** The reason for the verdict, in one sentence. */
  readonly why: string;
  readonly model: string;
  /** The number of operations and of keys in the whole history. */
  readonly operations: number;
  readonly keys: number;
  readonly notes: readonly string[];
  /** Up to `MAX_BARS` operations on the object that the verdict concerns. */
  readonly bars: readonly HistoryBar[];
  /** The dependency cycle of transactions that proves the verdict; empty if there is none. */
  readonly cycle: readonly DependencyStep[];
}

/** More bars than this would be unreadable. */
const MAX_BARS = 500;

/** Builds the report for a checked history from the table of its events. */
export function createHistoryReport(
  { name, result, formatLocation }: CheckedHistory,
  table: EventTable,
): HistoryReport {
  const { verdict, model, operations, keys, notes } = result;
  const proofOperations = verdict.kind === 'broken' ? verdict.operations : [];
  const drawnOperations = operationsNear(table, proofOperations, MAX_BARS);
  // Replace event times by their ranks, so that omitted operations leave no gaps.
  const eventTimes = drawnOperations.flatMap(({ call, return: end }) =>
    end === undefined ? [call] : [call, end],
  );
  const rankByTime = new Map(eventTimes.sort((a, b) => a - b).map((time, rank) => [time, rank]));
  return {
    name,
    verdict: verdict.kind,
    why: verdict.kind === 'holds' ? formatClaim(model) : verdict.why,
    model,
    operations,
    keys,
    notes,
    bars: drawnOperations.map((operation) => {
      const to = operation.return === undefined ? undefined : rankByTime.get(operation.return);
      const proofIndex = proofOperations.findIndex(({ call }) => call === operation.call);
      return {
        process: `${operation.process}`,
        from: rankByTime.get(operation.call) ?? 0,
        ...(to === undefined ? {} : { to }),
        text: formatClientOperation(operation),
        outcome: operation.outcome,
        place: formatLocation(operation.line),
        ...(proofIndex < 0 ? {} : { proof: proofIndex }),
      };
    }),
    cycle: (verdict.kind === 'broken' ? verdict.cycle : undefined) ?? [],
  };
}
