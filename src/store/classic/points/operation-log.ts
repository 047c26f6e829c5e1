import type { LogRecord, RequestRecord, ResultRecord } from '../logs/log-record.ts';
import { RESULT_TICKS } from './deadlines.ts';

/** A client operation with the results that nodes logged for it. */
export interface LoggedOperation {
  readonly request: RequestRecord;
  readonly serverResults: readonly ResultRecord[];
  readonly coordinatorResults: readonly ResultRecord[];
}

/**
 * Matches the result lines of a `dbg.log` to their operations, for the strict `Grader`. A result belongs to
 * an earlier operation with the same verb and key. If there are several, the transaction ID (`transID`)
 * decides. Programs assign these IDs in different ways, so an operation simply adopts the ID of its first
 * result.
 */
export class OperationLog {
  readonly #operations: OperationResults[] = [];
  readonly #byVerbAndKey = new Map<string, OperationResults[]>();
  readonly #unmatched: ResultRecord[] = [];

  add(record: LogRecord): void {
    if (record.kind === 'operation') {
      const operation = new OperationResults(record);
      this.#operations.push(operation);
      this.#findOrAddOperationList(record).unshift(operation);
      return;
    }
    if (record.kind !== 'server' && record.kind !== 'coordinator') return;
    const operation = this.#findOperation(record);
    if (operation === undefined) this.#unmatched.push(record);
    else operation.add(record);
  }

  /** Returns the operations with this verb that were issued at `tick`, in log order. */
  at(tick: number, verb: RequestRecord['verb']): readonly LoggedOperation[] {
    return this.#operations.filter(({ request }) => request.tick === tick && request.verb === verb);
  }

  /** Returns the results in the ticks [from, before) that match no operation. */
  findUnmatched(from: number, before: number): readonly ResultRecord[] {
    return this.#unmatched.filter(({ tick }) => tick >= from && tick < before);
  }

  /** Returns the mutable list of operations with this verb and key, newest first. */
  #findOrAddOperationList({ verb, key }: RequestRecord | ResultRecord): OperationResults[] {
    return this.#byVerbAndKey.getOrInsertComputed(`${verb} ${key}`, () => []);
  }

  /**
   * Returns the operation that a result belongs to. IDs can collide if each node counts its own, so this
   * prefers the newest operation that is still waiting for such a result.
   */
  #findOperation(result: ResultRecord): OperationResults | undefined {
    const sameKeyOperations = this.#findOrAddOperationList(result);
    const withTransId = sameKeyOperations.filter(({ transId }) => transId === result.transId);
    const candidates = [...withTransId, ...sameKeyOperations.filter(({ transId }) => transId === undefined)];
    return candidates.find((operation) => operation.expects(result)) ?? candidates[0];
  }
}

class OperationResults implements LoggedOperation {
  readonly request: RequestRecord;
  readonly serverResults: ResultRecord[] = [];
  readonly coordinatorResults: ResultRecord[] = [];
  /** The ID of the first result. Undefined until there is one. */
  transId: number | undefined;

  constructor(request: RequestRecord) {
    this.request = request;
  }

  add(result: ResultRecord): void {
    this.transId ??= result.transId;
    (result.kind === 'server' ? this.serverResults : this.coordinatorResults).push(result);
  }

  /** Returns true if the result is within the deadline and this node has not logged such a result yet. */
  expects({ kind, node, tick }: ResultRecord): boolean {
    if (tick > this.request.tick + RESULT_TICKS) return false;
    if (kind === 'coordinator') return node === this.request.node && this.coordinatorResults.length === 0;
    return this.serverResults.every((server) => server.node !== node);
  }
}
