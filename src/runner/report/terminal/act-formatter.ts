import type { Ratio } from '../../../base/lib/ratio.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { formatAction } from '../../../sim/trace/format/action.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { formatTimeColumn, NODE_WORDING, type Wording } from '../../../sim/trace/format/wording.ts';
import { formatNodeAction, type NodeAction, type NodeEvent, toNodeAction } from './node-actions.ts';
import type { Paint } from './paint.ts';
import { formatRequests, type ScenarioRequest } from './requests.ts';
import { RingChanges } from './ring-changes.ts';

/** Lookups for information that the scenario has but the trace events lack. */
export interface ActDetails {
  /** Returns a description of the event's fault, such as `the TERTIARY replica of key k` or `50 ticks ahead`. */
  readonly detailOf: (event: RareEvent, readyTick?: number) => string | undefined;
  /** Maps a node to its host. They differ after a disk loss, when the host restarts with a new node ID. */
  readonly hostOf: (node: number) => number;
  /** Whether the node's host boots without its server, which only the action `join` starts. */
  readonly isStandby?: (node: number) => boolean;
}

/** An output line that is still collecting its events. */
type PendingLine = { readonly firstTick: number; lastTick: number } & LineContent;
type LineContent =
  | { readonly kind: 'starts'; readonly nodes: number[] }
  | { readonly kind: 'action'; readonly action: NodeAction; readonly nodes: number[] }
  | { readonly kind: 'requests'; readonly requests: ScenarioRequest[] }
  | { readonly kind: 'text'; readonly text: string };

/**
 * Formats a scenario's acts (its scripted faults and requests) as the progress lines printed during a run. It
 * reads the rare events: faults, requests, replies and notes. Consecutive events of the same kind share a
 * line, as do a request and its reply, so lines are buffered until they are complete.
 */
export class ActFormatter {
  readonly #details: ActDetails;
  readonly #paint: Paint;
  readonly #wording: Wording;
  readonly #pendingLines: PendingLine[] = [];
  /** Requests of the scenario, by request number. */
  readonly #requests = new Map<number, ScenarioRequest>();
  readonly #startedHosts = new Set<number>();
  /** A process that ends in the same way again and again is reported once. */
  readonly #restartWarnings = new Set<string>();
  /** By the ID of the fault. Only its start says which hosts were chosen for it. */
  readonly #installations = new Map<number, RareEvent>();
  readonly #ringChanges = new RingChanges();
  /** The tick of the most recent `healed` event. */
  #healedAt: number | undefined;
  #readyTick = 0;

  constructor(details: ActDetails, paint: Paint, wording = NODE_WORDING) {
    this.#details = details;
    this.#paint = paint;
    this.#wording = wording;
  }

  /** Consumes the next event and returns the lines that are now complete. */
  add(event: RareEvent): readonly string[] {
    this.#addEvent(event);
    const lines: string[] = [];
    while (this.#isOldestLineComplete(event.tick)) lines.push(...this.#flushOldestLine());
    return lines;
  }

  /** Flushes the remaining lines. Call it when the run has ended. */
  end(): readonly string[] {
    const lines: string[] = [];
    while (this.#pendingLines.length > 0) lines.push(...this.#flushOldestLine());
    return lines;
  }

  #addEvent(event: RareEvent): void {
    const { tick } = event;
    switch (event.kind) {
      // These events are not printed. `host-created` is covered by the restart that follows it.
      case 'host-created':
      case 'node-copied':
      case 'gave-up':
      case 'called':
      case 'returned':
      case 'keys-requested':
      case 'keys-replied':
      case 'watch-opened':
      case 'watch-told':
      case 'watch-closed':
      case 'surveyed':
      case 'recovery-began':
      case 'recovery-ended':
        return;
      case 'read-pass-began':
        return event.pass === 1 ? this.#addText(tick, 'final reads begin') : undefined;
      case 'leader-changed':
        return this.#addText(tick, `${this.#wording.label(event.node)} leads`);
      case 'noted':
        return this.#addNote(event);
      case 'requested':
        return this.#addRequest(event);
      case 'replied': {
        const scenarioRequest = this.#requests.get(event.request);
        if (scenarioRequest === undefined) return;
        scenarioRequest.outcome = event.outcome;
        scenarioRequest.repliedAt = tick;
        return;
      }
      case 'loss-changed':
        return this.#addText(tick, formatLoss(event.loss));
      case 'act-skipped':
        return this.#addText(tick, this.#paint.bad(`skipped: ${event.act}, because ${event.reason}`));
      case 'fault-installed':
        this.#installations.set(event.fault, event);
        return this.#addText(tick, this.#paint.strong(this.#details.detailOf(event) ?? event.name));
      case 'fault-removed': {
        // A fault that was skipped has an end, but no start.
        const start = this.#installations.get(event.fault);
        return (
          start &&
          this.#addText(tick, `no longer: ${this.#details.detailOf(start) ?? `fault ${event.fault}`}`)
        );
      }
      case 'healed':
        this.#healedAt = tick;
        return this.#addText(tick, this.#paint.strong('heal: all faults end'));
      case 'host-started':
        return this.#startedHosts.has(this.#details.hostOf(event.node))
          ? this.#addNodeAction(event)
          : this.#addFirstStart(event);
      default:
        return this.#addNodeAction(event);
    }
  }

  /** Of the notes that nodes record, only the start-up, exits of clients, warnings, received signals and changes of the ring are printed. */
  #addNote({ tick, node, note }: Extract<RareEvent, { kind: 'noted' }>): void {
    if (note.kind === 'signal-received')
      return this.#addText(tick, `${this.#wording.label(node)} gets ${note.signal}`);
    if (note.kind === 'ready') return this.#addText(tick, `${this.#wording.label(node)} is ready`);
    if (note.kind === 'set-up-ended') {
      this.#readyTick = tick;
      return this.#addText(tick, this.#paint.strong('all services are ready'));
    }
    if (note.kind === 'exited')
      return this.#addText(tick, `${this.#wording.label(node)} exits with status ${note.status}`);
    if (note.kind === 'warned' && note.cause === 'restart') {
      if (this.#restartWarnings.has(note.text)) return;
      this.#restartWarnings.add(note.text);
    }
    if (note.kind === 'warned') return this.#addText(tick, `warning: ${sanitize(note.text)}`);
    if (note.kind === 'action')
      return this.#addText(tick, sanitize(formatAction(note, this.#wording.label(node))));
    if (note.kind === 'fault-hit') return this.#addText(tick, this.#paint.strong(sanitize(note.text)));
    const ringChange = note.kind === 'epoch-adopted' ? this.#ringChanges.add(note) : undefined;
    if (ringChange !== undefined) this.#addText(tick, ringChange);
  }

  /** A host's first start joins the line that counts the starting nodes. Later starts are restarts. */
  #addFirstStart({ tick, node }: NodeEvent): void {
    this.#startedHosts.add(this.#details.hostOf(node));
    if (this.#details.isStandby?.(node)) return;
    const previousLine = this.#pendingLines.at(-1);
    if (previousLine?.kind === 'starts' && tick - previousLine.lastTick <= 1) {
      previousLine.nodes.push(node);
      previousLine.lastTick = tick;
    } else this.#addLine(tick, { kind: 'starts', nodes: [node] });
  }

  #addNodeAction(event: NodeEvent): void {
    const { tick, node } = event;
    const host = this.#details.hostOf(node);
    const action = toNodeAction(event, host, this.#details.detailOf(event, this.#readyTick), this.#wording);
    // Healing resets every clock and disk, even those without a fault, so do not report each reset.
    if (action === undefined || (action.endsFault && this.#healedAt === tick)) return;
    // A restart is listed under its host; the action's detail names the node ID if that has changed.
    const target = event.kind === 'host-started' ? host : node;
    const line = this.#pendingLines.at(-1);
    const isSameTick = line?.kind === 'action' && line.firstTick === tick;
    if (isSameTick && line.action.prefix === action.prefix && line.action.detail === action.detail)
      line.nodes.push(target);
    else this.#addLine(tick, { kind: 'action', action, nodes: [target] });
  }

  #addRequest({
    tick,
    request: requestId,
    node,
    operation,
    client,
  }: Extract<RareEvent, { kind: 'requested' }>): void {
    // Requests of workload clients, which alone have a `client`, are not printed.
    if (client !== undefined) return;
    const request: ScenarioRequest = { node, operation };
    this.#requests.set(requestId, request);
    const line = this.#pendingLines.at(-1);
    const isSameTick = line?.kind === 'requests' && line.firstTick === tick;
    if (isSameTick && line.requests[0]?.operation.kind === operation.kind) line.requests.push(request);
    else this.#addLine(tick, { kind: 'requests', requests: [request] });
  }

  #addText(tick: number, text: string): void {
    this.#addLine(tick, { kind: 'text', text });
  }

  #addLine(tick: number, content: LineContent): void {
    this.#pendingLines.push({ firstTick: tick, lastTick: tick, ...content });
  }

  /** Returns whether the oldest pending line can no longer change. */
  #isOldestLineComplete(currentTick: number): boolean {
    const line = this.#pendingLines[0];
    if (line === undefined) return false;
    switch (line.kind) {
      case 'starts':
        // Starts in consecutive ticks share a line, so wait one more tick.
        return this.#pendingLines.length > 1 || currentTick > line.lastTick + 1;
      case 'action':
        return this.#pendingLines.length > 1 || currentTick > line.lastTick;
      case 'requests':
        return currentTick > line.lastTick && line.requests.every(({ outcome }) => outcome !== undefined);
      case 'text':
        return true;
    }
  }

  #flushOldestLine(): readonly string[] {
    const line = this.#pendingLines.shift();
    if (line === undefined) return [];
    const ticks =
      line.firstTick === line.lastTick ? `${line.firstTick}` : `${line.firstTick}–${line.lastTick}`;
    const tickLabel = this.#paint.faint(formatTimeColumn(ticks, this.#wording));
    return this.#format(line).map((text) => `  ${tickLabel} ${text}`);
  }

  #format(line: PendingLine): readonly string[] {
    switch (line.kind) {
      case 'starts':
        return [`start ${this.#wording.group(line.nodes)}`];
      case 'action':
        return [formatNodeAction(line.action, line.nodes, this.#paint, this.#wording)];
      case 'requests':
        return formatRequests(line.requests, this.#paint, this.#wording);
      case 'text':
        return [line.text];
    }
  }
}

function formatLoss({ numerator, denominator }: Ratio): string {
  if (numerator === 0) return 'message loss ends';
  return numerator === denominator
    ? 'lose every message'
    : `lose ${(numerator * 100) / denominator}% of all messages`;
}
