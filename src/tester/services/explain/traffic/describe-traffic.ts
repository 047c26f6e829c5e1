import { removeTerminalCodes } from '../../../../base/lib/terminal-codes.ts';
import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import { endsSetUp } from '../../../../runner/explain/steps/describe-fault.ts';
import { formatFault } from '../../../../runner/explain/steps/format-faults.ts';
import { nameServiceHosts } from '../../../../scenario/processes.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { TraceEvent } from '../../../../sim/trace/event.ts';
import type { AnyNote } from '../../../../sim/trace/kinds.ts';
import { findSignal, formatLogLine } from '../../../../sim/trace/process-note.ts';
import type { PlacedSocketEvent } from '../../../../sim/trace/socket-event.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';
import { findClash } from './clash.ts';
import { ConnectionRecord } from './decode-connections.ts';
import { addLockWaits } from './effects.ts';
import { findFocus } from './focus.ts';
import { addCauses, createLanes } from './lanes.ts';
import type { FailureMark, FaultMark, LogLine, Moment, RunTraffic } from './run-traffic.ts';

/**
 * Turns the events of a run of services into requests, statements, connections, faults and logs.
 * @param failure the witness of a failed checker, or the message of the error that has ended the run
 */
export function describeTraffic(run: WatchedRun, failure?: TraceWitness | string): RunTraffic {
  const timeline = new Timeline(run.scenario);
  const { events, sockets = [] } = run;
  const lastEvent = typeof failure === 'object' ? failure.events.at(-1) : undefined;
  let failedAt: Moment | undefined;
  let socketIndex = 0;
  for (const [eventIndex, event] of events.entries()) {
    const at = timeline.addEvent(event, eventIndex);
    if (event === lastEvent) failedAt = at;
    for (
      let next = sockets[socketIndex];
      next && next.eventIndex <= eventIndex;
      next = sockets[++socketIndex]
    )
      timeline.addSocketEvent(next);
  }
  const { faults, logs } = timeline;
  const finished = [...timeline.connections.values()].map((record) => record.finish());
  const decoded = finished
    .flatMap(({ exchanges }) => exchanges)
    .sort((a, b) => a.fields.sent.order - b.fields.sent.order);
  const exchanges = addLockWaits(addCauses(decoded, faults));
  const connections = finished.map(({ connection }) => connection);
  const traffic: RunTraffic = { connections, exchanges, lanes: createLanes(exchanges), faults, logs };
  if (failure === undefined) return traffic;
  const at = failedAt ?? timeline.createMoment(events.at(-1)?.tick ?? 0, events.length - 1);
  const mark = timeline.describeFailure(failure, lastEvent ?? events.at(-1), at);
  const clash = findClash(traffic, at);
  const failed = { ...traffic, failure: mark, ...(clash && { clash }) };
  const focus = findFocus(failed, mark);
  return { ...failed, ...(focus && { focus }) };
}

function describeNote(note: AnyNote): Pick<LogLine, 'text' | 'fact'> | undefined {
  if (note.kind === 'exited') return describeNote({ kind: 'process-exited', status: note.status });
  if (note.kind === 'fault-hit' || note.kind === 'hung') return undefined;
  const line = 'text' in note ? note.text : formatLogLine(note);
  if (line === undefined) return undefined;
  const text = removeTerminalCodes(line);
  if (note.kind === 'process-exited') return { text, fact: note.status === 0 ? 'success' : 'failure' };
  if (note.kind === 'process-killed' || note.kind === 'process-threw') return { text, fact: 'failure' };
  return note.kind === 'process-waits' ? { text, fact: 'wait' } : { text };
}

/** Puts the events of the trace and of sockets into one order. */
class Timeline {
  readonly connections = new Map<string, ConnectionRecord>();
  readonly faults: FaultMark[] = [];
  readonly logs: LogLine[] = [];
  readonly #scenario: Scenario;
  readonly #names: readonly string[];
  readonly #startedHosts = new Set<string>();
  #order = 0;
  #readyTick = 0;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.#names = nameServiceHosts(scenario.hosts);
  }

  createMoment(tick: number, eventIndex: number): Moment {
    this.#order += 1;
    return { tick, order: this.#order, eventIndex };
  }

  addEvent(event: TraceEvent, eventIndex: number): Moment {
    const at = this.createMoment(event.tick, eventIndex);
    const host = 'node' in event ? this.#getName(event.node) : '';
    if (endsSetUp(event)) this.#readyTick = event.tick;
    const signal = findSignal(event);
    if (signal !== undefined) {
      // The end of the process says it all.
      if (signal !== 'SIGKILL') this.#addFault(at, 'other', host, `${host} gets ${signal}`);
      return at;
    }
    const line = event.kind === 'noted' ? describeNote(event.note) : undefined;
    if (line !== undefined) this.logs.push({ at, host, ...line });
    // The first start of a host is no fault.
    if (event.kind === 'host-started' && !this.#startedHosts.has(host)) {
      this.#startedHosts.add(host);
      return at;
    }
    const text = formatFault(event, this.#scenario, this.#readyTick);
    if (text !== undefined) this.#addFault(at, event.kind === 'host-crashed' ? 'stop' : 'other', host, text);
    return at;
  }

  addSocketEvent(event: PlacedSocketEvent): void {
    const at = this.createMoment(event.tick, event.eventIndex);
    const host = this.#getName(event.host);
    if (event.kind === 'exit') return this.#addExit(at, host);
    if (event.kind === 'connect') {
      const fields = {
        id: this.connections.size,
        client: host,
        server: this.#getName(event.server),
        port: event.port,
      };
      this.connections.set(event.connection, new ConnectionRecord(event.connection, fields));
    }
    const record = this.connections.get(event.connection);
    record?.add(event, at);
    if (event.isOriginLost) record?.loseOrigins(at);
  }

  describeFailure(failure: TraceWitness | string, event: TraceEvent | undefined, at: Moment): FailureMark {
    // A run that has reached its end has failed on no host in particular.
    const host =
      event !== undefined && 'node' in event && event.kind !== 'surveyed'
        ? { host: this.#getName(event.node) }
        : {};
    if (typeof failure === 'string') return { at, ...host, text: failure };
    if (event?.kind !== 'noted' || event.note.kind !== 'claim-failed')
      return { at, ...host, text: failure.why };
    const { claim, place } = event.note;
    // The column adds nothing for a reader.
    return {
      at,
      ...host,
      text: claim,
      ...(place === '' ? {} : { source: place.replace(/(?<=:\d+):\d+$/, '') }),
    };
  }

  /** The simulator records the reason right before a process ends. */
  #addExit(at: Moment, host: string): void {
    const line = this.logs.at(-1);
    const end =
      line?.host === host && line.at.tick === at.tick && line.fact !== 'wait' ? line.fact : undefined;
    const text = `${host} ${end === undefined ? 'ends' : this.logs.pop()?.text}`;
    this.faults.push({ id: this.faults.length, at, kind: 'stop', host, text, isSuccess: end === 'success' });
  }

  #addFault(at: Moment, kind: FaultMark['kind'], host: string, text: string): void {
    this.faults.push({ id: this.faults.length, at, kind, ...(host === '' ? {} : { host }), text });
  }

  #getName(node: number): string {
    return this.#names[hostNumber(node, this.#names.length) - 1] ?? '';
  }
}
