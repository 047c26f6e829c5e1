/** What the requests have done in the flow itself. That costs no run, but a request may get the late work of another. */
import { getOrAddNumber } from '../../../check/collections.ts';
import { runsApplication } from '../../../scenario/processes.ts';
import { type Accessing, listRowAccesses, type RowAccess, shareRow } from '../rows.ts';
import type { Stores } from '../stores/stores.ts';
import type { LiveExchange, Session } from './session.ts';

export interface Sketch {
  /** Requests share this number if their statements have the same shapes. */
  readonly shapes: number;
  readonly rows: readonly RowAccess[];
  readonly readTables: readonly string[];
  /** Whether it reads a row without a lock, and then writes it. */
  readonly isSuspect: boolean;
}

/** By request; undefined for one that overlaps another. */
export type FlowStatements = readonly (readonly Accessing[] | undefined)[];

export function listFlowStatements(
  { exchanges, scenario }: Session,
  requests: readonly LiveExchange[],
  stores: Stores,
): FlowStatements {
  const lists = new Map(requests.map((request): [LiveExchange, Accessing[]] => [request, []]));
  let current: Accessing[] | undefined;
  for (const live of exchanges) {
    const { reads, writes, verb, isLocking, shape, role } = live.exchange;
    current = lists.get(live) ?? current;
    if (role === 'command' && !lists.has(live) && runsApplication(scenario.hosts[live.connection.client - 1]))
      current?.push({
        reads,
        writes,
        shape,
        tables: stores.getFootprint(live),
        ...(verb && { verb }),
        ...(isLocking && { isLocking }),
      });
  }
  const times = requests.map(({ connection, exchange }) => connection.findTimes(exchange));
  let busyUntil = 0;
  return requests.map((request, index) => {
    const { sent = 0, answered = Infinity } = times[index] ?? {};
    const isAlone = busyUntil <= sent && answered <= (times[index + 1]?.sent ?? Infinity);
    busyUntil = Math.max(busyUntil, answered);
    return isAlone ? lists.get(request) : undefined;
  });
}

/** A request without a statement gets no sketch either: nothing shows what it does. */
export function sketchRequests(
  all: FlowStatements,
  background: ReadonlySet<string>,
): readonly (Sketch | undefined)[] {
  const numbers = new Map<string, number>();
  return all.map((statements = []) => {
    const own = statements.filter(({ shape }) => !background.has(shape));
    if (own.length === 0) return undefined;
    return {
      shapes: getOrAddNumber(numbers, JSON.stringify([...new Set(own.map(({ shape }) => shape))].sort())),
      rows: listRowAccesses(own),
      readTables: [...new Set(own.flatMap(({ tables }) => tables.reads))],
      isSuspect: writesAfterReading(own),
    };
  });
}

function writesAfterReading(statements: readonly Accessing[]): boolean {
  const read: RowAccess[] = [];
  return statements.some((statement) => {
    const rows = listRowAccesses([statement]);
    if (statement.writes.length > 0) return shareRow(read, rows);
    if (!statement.isLocking) read.push(...rows);
    return false;
  });
}
