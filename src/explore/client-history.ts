/** The history of a run in Jepsen's terms, as its clients saw it: the input of the consistency checkers. */
import type { EventType, HistoryEvent, ProcessName } from '../check/history/event.ts';
import type { History, Operation as HistoryOperation } from '../check/history/history.ts';
import { HistoryBuilder } from '../check/history/history-builder.ts';
import type { Verb } from '../check/history/verb.ts';
import { getReadValue } from '../check/trace/trace-index.ts';
import type { Operation, OperationResult } from '../core/operation.ts';
import { assert, must } from '../lib/assert.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { RareEvent } from '../trace/event.ts';

/**
 * The type of all keys in a scenario, which determines the model: read/write registers, or keys that are created
 * and deleted.
 */
export type HistoryFamily = 'register' | 'kv';

const REGISTER_VERBS: readonly Operation['kind'][] = ['read', 'put', 'cas'];

/** Keys are registers if the scenario only reads, writes and compares them; otherwise they are those of a store. */
export function chooseHistoryFamily({ workload, acts }: Scenario): HistoryFamily {
  const usesRegisterVerbs = acts.every(
    (act) => act.kind !== 'request' || REGISTER_VERBS.includes(act.operation.kind),
  );
  const hasRequests = acts.some(({ kind }) => kind === 'request');
  if (!usesRegisterVerbs || (workload === undefined && !hasRequests)) return 'kv';
  switch (workload?.kind) {
    case undefined:
    case 'registers':
    case 'hot-key':
    case 'zipf':
    case 'sequential':
    case 'mixed':
    case 'cas':
    case 'counters':
      return 'register';
    case 'crud':
    case 'churn':
      return 'kv';
  }
}

/** A request that has no reply yet. */
interface Call {
  readonly process: ProcessName;
  readonly client: number | undefined;
  readonly operation: Operation;
}

const ALPHABET_SIZE = 26;
/** The character code of a. */
const LETTER_A = 97;

/**
 * Converts the events of a run to a client history. A workload client remains one process until an operation has
 * an unknown result; it then continues as a new process (3, 3b, 3c …). Each request listed in the scenario is its
 * own process (r17). Replies that arrive after the client has given up are omitted. An acknowledged sloppy write
 * guarantees nothing, so it is recorded with an unknown result, and flagged.
 */
export class ClientHistory {
  readonly #family: HistoryFamily;
  readonly #builder = new HistoryBuilder();
  readonly #calls = new Map<number, Call>();
  /** Number of processes of each client; missing for clients with one. */
  readonly #processCounts = new Map<number, number>();
  /** For each history event, the trace event that it came from. */
  readonly #runEvents: RareEvent[] = [];

  constructor(family: HistoryFamily) {
    this.#family = family;
  }

  /** Adds an event of the run. @returns the event of the history, if clients see it */
  add(event: RareEvent): HistoryEvent | undefined {
    const historyEvent = this.#translate(event);
    if (historyEvent === undefined) return undefined;
    this.#builder.add(historyEvent);
    this.#runEvents.push(event);
    return historyEvent;
  }

  /** The history so far. */
  history(): History {
    return this.#builder.build();
  }

  /** The operations, in order. */
  operations(): readonly Operation[] {
    return this.#runEvents.flatMap((event) => (event.kind === 'requested' ? [event.operation] : []));
  }

  /** The history of the same clients with only some of their operations. */
  filter(isKept: (operation: Operation) => boolean): ClientHistory {
    const filtered = new ClientHistory(this.#family);
    for (const event of this.#runEvents)
      if (event.kind !== 'requested' || isKept(event.operation)) filtered.add(event);
    return filtered;
  }

  /** The history of the same clients without keys whose values may expire, which no model of a register supports. */
  withoutExpiringKeys(): ClientHistory {
    const expiring = new Set(
      this.operations().flatMap((operation) =>
        'ttl' in operation && operation.ttl !== undefined ? [operation.key] : [],
      ),
    );
    return expiring.size === 0 ? this : this.filter(({ key }) => !expiring.has(key));
  }

  /** The history with one process per client, for checking per-client (session) guarantees. */
  buildClientSessions(): History {
    const history = this.history();
    const firstProcessByClient = new Map<string, number>();
    const firstProcessOf = history.processes.map((name, number) => {
      // Processes 3, 3b and 3c all belong to client 3.
      const client = typeof name === 'number' ? `${name}` : name.replace(/^(\d+)[a-z]+$/, '$1');
      const firstProcess = firstProcessByClient.get(client) ?? number;
      firstProcessByClient.set(client, firstProcess);
      return firstProcess;
    });
    const process = history.process.map((number) => must(firstProcessOf[number], 'client of a process'));
    return { ...history, process };
  }

  /** The trace events of the given operations, in order. */
  findRunEvents(operations: readonly HistoryOperation[]): readonly RareEvent[] {
    const numbers = operations.flatMap(({ call, return: end }) => (end === undefined ? [call] : [call, end]));
    return numbers.sort((a, b) => a - b).map((number) => must(this.#runEvents[number], 'event', number));
  }

  #translate(event: RareEvent): HistoryEvent | undefined {
    switch (event.kind) {
      case 'requested': {
        const { request, operation, client, tick } = event;
        const process = client === undefined ? `r${request}` : this.#formatProcess(client);
        this.#calls.set(request, { process, client, operation });
        const call = this.#createEvent('invoke', process, operation, tick);
        if (operation.kind === 'cas') return { value: [operation.expected, operation.value], ...call };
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

  #complete(request: number, tick: number, outcome: OperationResult): HistoryEvent | undefined {
    const call = this.#calls.get(request);
    if (call === undefined) return undefined;
    this.#calls.delete(request);
    const { process, operation, client } = call;
    const readValue = operation.kind === 'read' ? getReadValue(outcome) : undefined;
    const isSloppy = outcome.kind === 'ok' && operation.kind !== 'read' && operation.sloppy === true;
    if (outcome.kind === 'unknown' || isSloppy) {
      if (client !== undefined) this.#processCounts.set(client, (this.#processCounts.get(client) ?? 1) + 1);
      const end = this.#createEvent('info', process, operation, tick);
      return isSloppy ? { sloppy: true, ...end } : end;
    }
    if (outcome.kind === 'failed' && readValue === undefined)
      return this.#createEvent('fail', process, operation, tick);
    const end = this.#createEvent('ok', process, operation, tick);
    // A register that was never written holds null, whereas a missing key has no value.
    if (readValue === undefined || (readValue === null && this.#family === 'kv')) return end;
    return { value: readValue, ...end };
  }

  #formatProcess(client: number): ProcessName {
    const process = this.#processCounts.get(client);
    return process === undefined ? client : `${client}${formatProcessSuffix(process)}`;
  }

  #createEvent(type: EventType, process: ProcessName, operation: Operation, tick: number): HistoryEvent {
    return { type, process, operation: this.#toVerb(operation), key: operation.key, time: tick };
  }

  #toVerb({ kind }: Operation): Verb {
    if (kind === 'read') return this.#family === 'register' ? 'read' : 'get';
    if (kind === 'put') return this.#family === 'register' ? 'write' : 'put';
    const expectedFamily = kind === 'cas' ? 'register' : 'kv';
    assert(this.#family === expectedFamily, 'an operation of the other family in a history:', kind);
    return kind;
  }
}

/** Formats the number of a process of one client: 2 is b, 26 is z, 27 is aa. */
function formatProcessSuffix(process: number): string {
  let letters = '';
  for (let remaining = process; remaining > 0; remaining = Math.floor((remaining - 1) / ALPHABET_SIZE))
    letters = String.fromCharCode(LETTER_A + ((remaining - 1) % ALPHABET_SIZE)) + letters;
  return letters;
}
