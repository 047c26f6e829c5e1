/**
 * Finds the client's request that a student's log line is about, for `explain` and the checks of the state. Students
 * number their transactions as they like, so this is a guess if two coordinators use one number for one key at once.
 * Points never depend on it.
 */
import type { Operation } from '../../base/model/operation.ts';
import type { Answer, StoreContext } from '../../sim/scenario/protocol.ts';

interface Request {
  readonly id: number;
  readonly kind: string;
  readonly value: string | undefined;
  readonly coordinator: number;
  readonly tick: number;
  readonly transactions: Set<string>;
  /** Whether each replica that has logged a line has succeeded. */
  readonly votes: Map<number, boolean>;
  isAnswered: boolean;
}

const RESULT_LINE =
  /^(?<role>server|coordinator): (?<kind>\w+) (?<result>success|fail) at time \d+, transID=(?<transaction>-?\d+), key=(?<key>.*?)(?:, value=(?<value>.*))?$/s;
/** For so long, a line with an unknown transaction ID can still belong to an open request. */
const MATCH_TICKS = 30;
const [QUORUM, REPLICAS] = [2, 3];

type ResultLine = Readonly<
  Partial<Record<'role' | 'kind' | 'result' | 'transaction' | 'key' | 'value', string>>
>;

export function getWrittenValue(operation: Operation): string | undefined {
  return operation.kind === 'create' || operation.kind === 'update' ? operation.value : undefined;
}

export class LoggedRequests {
  readonly #requestsByKey = new Map<string, Request[]>();

  add(coordinator: StoreContext, id: number, operation: Operation): void {
    const requests = this.#requestsByKey.getOrInsertComputed(operation.key, () => []);
    requests.push({
      id,
      kind: operation.kind,
      value: getWrittenValue(operation),
      coordinator: coordinator.id,
      tick: coordinator.now(),
      transactions: new Set(),
      votes: new Map(),
      isAnswered: false,
    });
  }

  /** Students store a timestamp or a role with a value. Returns the longest value of a client that `stored` contains. */
  unwrap(key: string, stored: string): string {
    const values = (this.#requestsByKey.get(key) ?? []).flatMap(({ value }) =>
      value && stored.includes(value) ? value : [],
    );
    return values.sort((a, b) => b.length - a.length)[0] ?? stored;
  }

  /** If the text is a result of a request, makes the call by which any other own node reports that. */
  reportLine(node: StoreContext, text: string): void {
    const line: ResultLine = RESULT_LINE.exec(text)?.groups ?? {};
    const { role, result, transaction = '', key = '' } = line;
    const request = role && this.#findRequest(node, line);
    if (!request) return;
    request.transactions.add(transaction);
    const value = request.kind === 'read' ? this.unwrap(key, line.value ?? '') : (request.value ?? null);
    if (role === 'server') {
      request.votes.set(node.id, result === 'success');
      return node.served(request.id, result === 'success', value);
    }
    request.isAnswered = true;
    node.reply(request.id, result === 'success' ? { kind: 'ok', value } : describeFailure(request));
  }

  #findRequest(node: StoreContext, { role, kind, transaction = '', key = '', value }: ResultLine) {
    let [best, bestRank]: [Request | undefined, number] = [undefined, 0];
    for (const request of this.#requestsByKey.get(key) ?? []) {
      if (request.kind !== kind || (role === 'coordinator' && request.coordinator !== node.id)) continue;
      const isOpen = !request.isAnswered && node.now() - request.tick <= MATCH_TICKS;
      const isFirstLine = role === 'coordinator' || !request.votes.has(node.id);
      const rank = rankRequest(request, transaction, { isOpen, isFirstLine });
      if (rank === 0) continue;
      const total = rank + (value !== undefined && value === request.value ? 10 : 0);
      // Among equals, the oldest open request wins, or else the newest.
      if (total > bestRank || (total === bestRank && !isOpen)) [best, bestRank] = [request, total];
    }
    return best;
  }
}

/** Returns 0 if the line cannot belong to the request. */
function rankRequest(
  { transactions }: Request,
  transaction: string,
  { isOpen, isFirstLine }: Record<'isOpen' | 'isFirstLine', boolean>,
): number {
  if (transactions.has(transaction)) return isFirstLine ? (isOpen ? 5 : 3) : 2;
  if (!isOpen || !isFirstLine) return 0;
  return transactions.size === 0 ? 4 : 1;
}

/** A coordinator logs a refusal and a timeout alike, so the lines of the replicas tell them apart. */
function describeFailure({ kind, votes }: Request): Answer {
  if ([...votes.values()].includes(true) || votes.size < (kind === 'read' ? QUORUM : REPLICAS))
    return { kind: 'unknown', reason: 'timeout' };
  return { kind: 'failed', reason: kind === 'create' ? 'exists' : 'not-found' };
}
