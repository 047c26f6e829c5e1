/**
 * Finds the client's request that a student's log line is about, for `explain` and the checks of the state. Students
 * number their transactions as they like, so this is a guess if two coordinators use one number for one key at once.
 * Points never depend on it. Time is no evidence, since clocks may be skewed, and a request may wait for the store.
 */
import type { Operation } from '../../base/model/operation.ts';
import type { SolutionPacket } from '../../scenario/process-program.ts';
import type { Answer, StoreContext } from '../../scenario/protocol.ts';
import type { ResultLine } from './log-lines.ts';
import { readTransaction } from './packets.ts';

interface Request {
  readonly id: number;
  readonly kind: string;
  readonly value: string | undefined;
  readonly coordinator: number;
  /** The transactions of the packets that the coordinator sent when it got the request, and who has taken those. */
  readonly sentTransactions: Set<string>;
  readonly receivers: Set<number>;
  /** Those of its lines. */
  readonly transactions: Set<string>;
  /** Whether each replica that has logged a line has succeeded. */
  readonly votes: Map<number, boolean>;
  isAnswered: boolean;
}

const [QUORUM, REPLICAS] = [2, 3];

export function getWrittenValue(operation: Operation): string | undefined {
  return operation.kind === 'create' || operation.kind === 'update' ? operation.value : undefined;
}

export class LoggedRequests {
  readonly #requestsByKey = new Map<string, Request[]>();
  readonly #requestsByPacket = new Map<number, Request>();
  /** The request that its coordinator is just getting. */
  #current: Request | undefined;

  /** @param handle lets the coordinator handle the request */
  add(coordinator: number, id: number, operation: Operation, handle: () => void): void {
    this.#current = {
      id,
      kind: operation.kind,
      value: getWrittenValue(operation),
      coordinator,
      sentTransactions: new Set(),
      receivers: new Set(),
      transactions: new Set(),
      votes: new Map(),
      isAnswered: false,
    };
    this.#requestsByKey.getOrInsertComputed(operation.key, () => []).push(this.#current);
    handle();
    this.#current = undefined;
  }

  addSent(packet: SolutionPacket): void {
    if (this.#current === undefined) return;
    this.#requestsByPacket.set(packet.id, this.#current);
    const transaction = readTransaction(packet);
    if (transaction !== undefined) this.#current.sentTransactions.add(transaction);
  }

  addTaken(node: number, packet: number): void {
    this.#requestsByPacket.get(packet)?.receivers.add(node);
  }

  /** Students store a timestamp or a role with a value. Returns the longest value of a client that `stored` contains. */
  unwrap(key: string, stored: string): string {
    const values = (this.#requestsByKey.get(key) ?? []).flatMap(({ value }) =>
      value && stored.includes(value) ? value : [],
    );
    return values.sort((a, b) => b.length - a.length)[0] ?? stored;
  }

  /** If the line is a result of a request, makes the call by which any other own node reports that. */
  reportLine(node: StoreContext, line: ResultLine): void {
    const { role, result, transaction, key } = line;
    const request = this.#findRequest(node.id, line);
    if (request === undefined) return;
    request.transactions.add(transaction);
    const value = request.kind === 'read' ? this.unwrap(key, line.value ?? '') : (request.value ?? null);
    if (role === 'server') {
      request.votes.set(node.id, result === 'success');
      return node.served(request.id, result === 'success', value);
    }
    request.isAnswered = true;
    node.reply(request.id, result === 'success' ? { kind: 'ok', value } : describeFailure(request));
  }

  #findRequest(node: number, line: ResultLine): Request | undefined {
    let [best, bestRank]: [Request | undefined, number] = [undefined, 0];
    for (const request of this.#requestsByKey.get(line.key) ?? []) {
      const rank = rankRequest(request, node, line);
      // Among equals, the oldest request that awaits such a line wins, or else the newest.
      if (rank > bestRank || (best && rank === bestRank && !awaitsLine(best, node, line)))
        [best, bestRank] = [request, rank];
    }
    return best;
  }
}

function awaitsLine({ isAnswered, votes }: Request, node: number, { role }: ResultLine): boolean {
  return !isAnswered && (role === 'coordinator' || !votes.has(node));
}

/** Returns 0 if the line cannot belong to the request. Each piece of evidence outweighs all that follow it. */
function rankRequest(request: Request, node: number, line: ResultLine): number {
  const { kind, coordinator, value, sentTransactions, receivers, transactions, votes, isAnswered } = request;
  const isOfReplica = line.role === 'server';
  if (kind !== line.kind || (!isOfReplica && coordinator !== node)) return 0;
  const isKnown = transactions.has(line.transaction) || sentTransactions.has(line.transaction);
  const isFirstLine = isOfReplica ? !votes.has(node) : !isAnswered;
  const isAsked = isOfReplica && isFirstLine && receivers.has(node);
  if (!isKnown && !isAsked && !awaitsLine(request, node, line)) return 0;
  const evidence = [
    line.value !== undefined && line.value === value,
    isKnown && isFirstLine,
    isAsked,
    isFirstLine && transactions.size + sentTransactions.size === 0,
    isKnown,
    !isAnswered,
  ];
  return evidence.reduce((rank, holds) => 2 * rank + Number(holds), 1);
}

/** A coordinator logs a refusal and a timeout alike, so the lines of the replicas tell them apart. */
function describeFailure({ kind, votes }: Request): Answer {
  if ([...votes.values()].includes(true) || votes.size < (kind === 'read' ? QUORUM : REPLICAS))
    return { kind: 'unknown', reason: 'timeout' };
  return { kind: 'failed', reason: kind === 'create' ? 'exists' : 'not-found' };
}
