/** Builds the Jepsen-style history of a run: the operations as clients saw them, for the checkers. */

import { assert, must } from '../../base/lib/assert.ts';
import type { Operation, OperationResult, Token } from '../../base/model/operation.ts';
import type { EventType, HistoryEvent, ProcessName } from '../../check/history/event.ts';
import type { History, Operation as HistoryOperation } from '../../check/history/history.ts';
import { HistoryBuilder } from '../../check/history/history-builder.ts';
import type { Verb } from '../../check/history/verb.ts';
import { getReadValue } from '../../check/trace/trace-index.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { isDeletedKey, listWrites } from '../../sim/workloads/workload-plan.ts';

/**
 * The data model of a history: read/write registers (`register`), or keys that are created and deleted
 * (`kv`). All keys of a scenario use the same model.
 */
export type HistoryModel = 'register' | 'kv';

const REGISTER_VERBS: readonly Operation['kind'][] = ['read', 'put', 'cas'];

/** Returns `register` if the scenario only uses read, put, compare-and-set and the keys of `deletes`, and `kv` otherwise. */
export function chooseHistoryModel({ workload, acts }: Scenario): HistoryModel {
  const usesRegisterVerbs = acts.every(
    (act) =>
      act.kind !== 'request' ||
      isDeletedKey(workload, act.operation.key) ||
      REGISTER_VERBS.includes(act.operation.kind),
  );
  const hasRequests = acts.some(({ kind }) => kind === 'request');
  // A scenario without any store operation has an empty history, for which the model does not matter.
  if (!usesRegisterVerbs || (workload === undefined && !hasRequests)) return 'kv';
  return listWrites(workload?.kind).every((kind) => REGISTER_VERBS.includes(kind)) ? 'register' : 'kv';
}

/** A request that is still waiting for its reply. */
interface PendingCall {
  readonly process: ProcessName;
  readonly client: number | undefined;
  readonly operation: Operation;
}

const ALPHABET_SIZE = 26;
const CHAR_CODE_A = 'a'.charCodeAt(0);

/**
 * Converts trace events to a client history.
 *
 * As in Jepsen, a "process" is a sequence of operations that never overlap. A workload client is one process
 * until an operation has an unknown result, and then continues as a new process (3, 3b, 3c, ...). Each
 * request that the scenario lists explicitly is its own process (r17).
 *
 * Replies that arrive after the client has given up are dropped. An acknowledged sloppy-quorum write
 * guarantees nothing, so it is recorded with an unknown result and flagged as `sloppy`.
 */
export class ClientHistory {
  readonly #model: HistoryModel;
  readonly #builder = new HistoryBuilder();
  readonly #pendingCalls = new Map<number, PendingCall>();
  readonly #firstTokens = new Map<string, Token>();
  /** How many processes each client has used. A client that is still on its first process has no entry. */
  readonly #processCounts = new Map<number, number>();
  /** For each history event, the trace event that it came from. */
  readonly #traceEvents: RareEvent[] = [];

  constructor(model: HistoryModel) {
    this.#model = model;
  }

  /** Adds an event of the run. Returns the resulting history event, or undefined if clients do not see it. */
  add(event: RareEvent): HistoryEvent | undefined {
    const historyEvent = this.#translate(event);
    if (historyEvent === undefined) return undefined;
    this.#builder.add(historyEvent);
    this.#traceEvents.push(event);
    return historyEvent;
  }

  /** Returns the history recorded so far. */
  history(): History {
    return this.#builder.build();
  }

  /** Returns the requested operations, in request order. */
  operations(): readonly Operation[] {
    return this.#traceEvents.flatMap((event) => (event.kind === 'requested' ? [event.operation] : []));
  }

  /** The trace events that the history is made of. */
  get events(): readonly RareEvent[] {
    return this.#traceEvents;
  }

  /** Returns a history of the same kind that is made of these events. */
  withOnly(events: readonly RareEvent[]): ClientHistory {
    const copy = new ClientHistory(this.#model);
    for (const event of events) copy.add(event);
    return copy;
  }

  /** Returns a copy in which some events are replaced. */
  withEvents(replacements: ReadonlyMap<RareEvent, RareEvent>): ClientHistory {
    return this.withOnly(this.#traceEvents.map((event) => replacements.get(event) ?? event));
  }

  /** Returns a history of only the operations matching `predicate`. It is this one if they all do. */
  filter(predicate: (operation: Operation, request: number) => boolean): ClientHistory {
    const events = this.#traceEvents.filter(
      (event) => event.kind !== 'requested' || predicate(event.operation, event.request),
    );
    return events.length === this.#traceEvents.length ? this : this.withOnly(events);
  }

  /** Returns the history with each client's processes merged into one, for checking session guarantees. */
  buildClientSessions(): History {
    const history = this.history();
    const firstProcessByClient = new Map<string, number>();
    // `processes` lists the process names, and `process` holds an index into it for each operation.
    const firstProcessOf = history.processes.map((name, processIndex) => {
      // Processes 3, 3b and 3c all belong to client 3.
      const client = typeof name === 'number' ? `${name}` : name.replace(/^(\d+)[a-z]+$/, '$1');
      return firstProcessByClient.getOrInsert(client, processIndex);
    });
    const process = history.process.map((index) => must(firstProcessOf[index], 'client of a process'));
    return { ...history, process };
  }

  /** Returns the trace events that start and end the given operations, in trace order. */
  findTraceEvents(operations: readonly HistoryOperation[]): readonly RareEvent[] {
    const indexes = operations.flatMap(({ call, return: end }) => (end === undefined ? [call] : [call, end]));
    return indexes.sort((a, b) => a - b).map((index) => must(this.#traceEvents[index], 'event', index));
  }

  #translate(event: RareEvent): HistoryEvent | undefined {
    switch (event.kind) {
      case 'requested': {
        const { request, operation, client, tick } = event;
        if (this.#isFurtherAttempt(operation)) return undefined;
        const process = client === undefined ? `r${request}` : this.#formatProcess(client);
        this.#pendingCalls.set(request, { process, client, operation });
        const call = this.#createEvent('invoke', process, operation, tick);
        if (operation.kind === 'cas') return { value: [operation.expected, operation.value], ...call };
        // A deletion gives a register its initial value.
        if (operation.kind === 'delete' && this.#model === 'register') return { value: null, ...call };
        return 'value' in operation ? { value: operation.value, ...call } : call;
      }
      case 'replied':
        return this.#complete(event.request, event.tick, event.outcome);
      case 'gave-up':
        return this.#complete(event.request, event.tick, { kind: 'unknown', reason: 'timeout' });
      default:
        return undefined;
    }
  }

  /**
   * A write is one operation, which lasts from the first of its attempts to arrive until the reply to that. So neither
   * the repetition of an acknowledged write counts, nor an attempt that a retry has overtaken.
   */
  #isFurtherAttempt({ token }: Operation): boolean {
    if (token === undefined) return false;
    const first = this.#firstTokens.get(token.id);
    if (first === undefined) this.#firstTokens.set(token.id, token);
    // If neither is marked as repeated, the client has sent the write anew after a definite failure.
    return first !== undefined && (first.repeated || token.repeated);
  }

  #complete(request: number, tick: number, outcome: OperationResult): HistoryEvent | undefined {
    const call = this.#pendingCalls.get(request);
    if (call === undefined) return undefined;
    this.#pendingCalls.delete(request);
    const { process, operation, client } = call;
    const readValue = operation.kind === 'read' ? getReadValue(outcome) : undefined;
    const isSloppy = outcome.kind === 'ok' && operation.kind !== 'read' && operation.sloppy === true;
    // In Jepsen, `info` means that the operation may still take effect, so its process can start no other.
    if (outcome.kind === 'unknown' || isSloppy) {
      if (client !== undefined) this.#processCounts.set(client, (this.#processCounts.get(client) ?? 1) + 1);
      const end = this.#createEvent('info', process, operation, tick);
      return isSloppy ? { sloppy: true, ...end } : end;
    }
    // A read of a missing key fails in the store, but is a successful observation for the checkers.
    if (outcome.kind === 'failed' && readValue === undefined)
      return this.#createEvent('fail', process, operation, tick);
    const end = this.#createEvent('ok', process, operation, tick);
    // A register that was never written holds null, whereas a missing key has no value.
    if (readValue === undefined || (readValue === null && this.#model === 'kv')) return end;
    return { value: readValue, ...end };
  }

  #formatProcess(client: number): ProcessName {
    const processCount = this.#processCounts.get(client);
    return processCount === undefined ? client : `${client}${formatProcessSuffix(processCount)}`;
  }

  #createEvent(type: EventType, process: ProcessName, operation: Operation, tick: number): HistoryEvent {
    return { type, process, operation: this.#toVerb(operation), key: operation.key, time: tick };
  }

  #toVerb({ kind }: Operation): Verb {
    if (kind === 'read') return this.#model === 'register' ? 'read' : 'get';
    if (kind === 'put') return this.#model === 'register' ? 'write' : 'put';
    if (kind === 'delete' && this.#model === 'register') return 'write';
    const expectedModel = kind === 'cas' ? 'register' : 'kv';
    assert(this.#model === expectedModel, 'an operation of the other family in a history:', kind);
    return kind;
  }
}

/** Formats the ordinal of a client's process like a spreadsheet column: 2 is b, 26 is z, 27 is aa. */
function formatProcessSuffix(ordinal: number): string {
  let letters = '';
  for (let remaining = ordinal; remaining > 0; remaining = Math.floor((remaining - 1) / ALPHABET_SIZE))
    letters = String.fromCharCode(CHAR_CODE_A + ((remaining - 1) % ALPHABET_SIZE)) + letters;
  return letters;
}
