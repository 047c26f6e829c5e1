import { writtenValue } from '../../../base/model/operation.ts';
import { isMissed } from '../../../check/points-table.ts';
import { FaultTimeline } from '../../../check/trace/fault-timeline.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import { SETTLE_TICKS, type StateClue } from '../../../scenario/own-node.ts';
import type { Act } from '../../../sim/acts/act.ts';
import type { RareEvent, TraceEvent } from '../../../sim/trace/event.ts';
import { formatKey, formatValue, nodeName } from '../../../sim/trace/format/name.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { selectEventsBeforeError } from '../../explain/before-error.ts';
import { findObservedMembers } from '../../explain/format-members.ts';
import { findRevival } from '../../explain/format-own-node.ts';
import { explainOperationFailures, type OperationFailure } from '../../explain/operation-failure.ts';
import type { Recording } from '../../explain/recording.ts';
import { formatFault } from '../../explain/steps/format-faults.ts';
import type { StoryLine } from '../../explain/steps/line.ts';
import { explainFailure, type Story } from '../../explain/story.ts';
import { createWording } from '../../run/create-wording.ts';
import { formatLossCause } from '../../run/format-facts.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { describeEvent } from '../../run/trace.ts';
import { listFaultActs } from './change-scenario.ts';
import type { Finding } from './finding.ts';
import { type PlayedRun, toRecording } from './played-run.ts';
import { findClue, type StateStory, tellState } from './state-story.ts';

/**
 * Lists the failures of a run for the player, each as a `Finding` with a one-sentence headline. Unexpected
 * checker violations come first, then expected ones, lost keys, and failed operations.
 */
export function findFailures(run: PlayedRun): readonly Finding[] {
  if (run.error) return [toErrorFinding(run, run.error)];
  const wording = createWording(run.scenario);
  const violations = run.judged.rows.flatMap(
    (row, rowIndex) => toViolationFinding(run, row, rowIndex, wording) ?? [],
  );
  const { protocol, endTick, hosts } = run.scenario;
  const overdueBefore = protocol?.ownNode ? endTick - SETTLE_TICKS : 0;
  const operationFailures = explainOperationFailures(run.trace, hosts.length, wording, overdueBefore);
  const isExpected = ({ row: rowIndex }: Finding) =>
    rowIndex !== undefined && run.judged.rows[rowIndex]?.met === true;
  const unexpected = [...violations.filter((violation) => !isExpected(violation)), ...findStateFailures(run)];
  // An operation may fail rightly, and a student would take it for another bug.
  if (protocol?.ownNode && unexpected.length > 0) return [...unexpected, ...findLostKeys(run)];
  return [
    ...unexpected,
    ...violations.filter(isExpected),
    ...findLostKeys(run),
    ...operationFailures.map((failure) => toOperationFinding(run, failure)),
  ];
}

/** A loss is placed at the last crash that took a copy, or else at the end of the run. */
function findLostKeys(run: PlayedRun): readonly Finding[] {
  const { outcome, worldEvents } = run.playback;
  return (outcome.facts?.lostKeys ?? []).map(({ key, crashes }): Finding => {
    const faults = worldEvents.filter(
      ({ event }) =>
        event.kind === 'host-crashed' &&
        crashes.some(({ node, tick }) => node === event.node && tick === event.tick),
    );
    const last = faults.at(-1);
    const hostFaults = faults.map(({ event }) => event);
    return {
      what: `The key ${formatKey(key)} is lost${formatLossCause(crashes)}`,
      why: '',
      key,
      isLostKey: true,
      nodes: crashes.map(({ node }) => node),
      moment: last === undefined ? outcome.events : last.at + 1,
      from: hostFaults[0]?.tick ?? 0,
      to: last?.event.tick ?? outcome.endTick,
      blame: 'nodes',
      acts: findResponsibleActs(run, { hostFaults, linkFaultIds: [] }),
      row: undefined,
      events: [],
    };
  });
}

const MAX_EVENTS_BEFORE_ERROR = 20;

function toErrorFinding(
  { scenario, events = [] }: PlayedRun,
  { message, host }: NonNullable<PlayedRun['error']>,
): Finding {
  const past = selectEventsBeforeError(scenario, events, MAX_EVENTS_BEFORE_ERROR, host);
  const steps = past.map(
    (event): StoryLine => ({
      tick: event.tick,
      eventIndex: events.lastIndexOf(event),
      text: formatFault(event, scenario) ?? describeEvent(event),
      weight: 'plain',
    }),
  );
  const key = past.findLast((event) => event.kind === 'requested')?.operation.key;
  const [what = '', ...details] = message.trim().split(/\s*\n\s*/);
  return toToldFinding(what, details.join('; '), { key, lines: steps }, steps.at(-1));
}

/** Describes an own node's first impossible state, or else its first lost points. */
function findStateFailures(run: PlayedRun): readonly Finding[] {
  const {
    scenario,
    events,
    playback: { outcome },
  } = run;
  const missed = outcome.points?.rows.find(isMissed);
  const kind = `no full points for “${missed?.claim ?? ''}”`;
  const failure = outcome.facts?.violations[0] ?? (missed && { kind, why: missed.seen });
  if (!scenario.protocol?.ownNode || events === undefined || failure === undefined) return [];
  const recording = toRecording(run, events);
  const clue = findClue(recording);
  const story = tellState(recording, clue);
  const why = story && clue.choice ? `${failure.why}. The steps show ${story.title}` : failure.why;
  const end = { tick: outcome.endTick, eventIndex: events.length - 1 };
  const finding = toToldFinding(failure.kind, why, story ?? {}, story?.climax ?? end);
  const { receipt } = findRevival(events, clue) ?? {};
  const pair = receipt ? { member: receipt.from, observer: receipt.node } : clue;
  return [{ ...finding, ...(clue.key === undefined && markNodes(pair)) }];
}

function markNodes({ member, observer }: StateClue = {}): Pick<Finding, 'markedNodes'> {
  return member === undefined ? {} : { markedNodes: observer === undefined ? [member] : [member, observer] };
}

function toToldFinding(
  what: string,
  why: string,
  { key, lines = [] }: Partial<StateStory>,
  { tick, eventIndex } = { tick: 0, eventIndex: 0 },
): Finding {
  const place = { key, moment: eventIndex + 1, from: tick, to: tick };
  const noCause = { nodes: [], blame: 'all', acts: [], row: undefined, events: [] } as const;
  return { what: capitalize(what), why, steps: lines, ...place, ...noCause };
}

/**
 * Describes a checker violation. The headline defaults to the checker's own message, and is replaced by a
 * more specific one where possible. Returns undefined if the checker found no violation.
 */
function toViolationFinding(
  run: PlayedRun,
  row: JudgedRow,
  rowIndex: number,
  wording: Wording,
): Finding | undefined {
  const { witness } = row;
  if (witness === undefined) return undefined;
  const eventIndexes = witness.events
    .map((event) => run.getEventIndex(event))
    .filter((eventIndex) => eventIndex >= 0);
  const ticks = witness.events.map(({ tick }) => tick);
  const lastTick = ticks.reduce((a, b) => Math.max(a, b), 0);
  const requested = witness.events.find((event) => event.kind === 'requested');
  const finding: Finding = {
    what: capitalize(witness.why),
    why: '',
    // The player shows the run up to and including the last event of the witness.
    moment: eventIndexes.reduce((a, b) => Math.max(a, b), 0) + 1,
    from: ticks.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY),
    to: lastTick,
    key: requested?.operation.key,
    nodes: [],
    ...(run.scenario.protocol?.ownNode &&
      row.checker === 'ring-agreement' &&
      markNodes(findObservedMembers(witness.events)[0])),
    blame: 'all',
    acts: listFaultActs(run.scenario).flatMap(({ at, number }) => (at <= lastTick ? [number] : [])),
    row: rowIndex,
    events: witness.events,
  };
  // The specific headlines need all events, which a long run does not keep. The last that applies wins.
  if (run.events === undefined) return finding;
  const recording = toRecording(run, run.events);
  const staleRead = getStaleReadHeadline(recording, run.trace, explainFailure(recording, row, witness));
  return {
    ...finding,
    ...(row.checker === 'register' ? getOverwrittenReadHeadline(witness.events, wording) : {}),
    ...getAssertionHeadline(witness.events, wording),
    ...staleRead,
  };
}

/** For a failed assertion (a "claim"). Its message states what should have held, so it is quoted. */
function getAssertionHeadline(witness: readonly RareEvent[], wording: Wording): Partial<Finding> {
  const [event] = witness;
  if (event?.kind !== 'noted' || event.note.kind !== 'claim-failed') return {};
  const { claim, place } = event.note;
  return {
    what: `${wording.name(event.node)} failed the assertion “${claim}” at ${wording.time(event.tick)}${place === '' ? '' : ` (${place})`}`,
  };
}

/** Pairs each request among the events with its reply, and keeps those that succeeded. */
function listSuccessfulOperations(events: readonly RareEvent[]) {
  return events.flatMap((requested) => {
    if (requested.kind !== 'requested') return [];
    const replied = events.find((event) => event.kind === 'replied' && event.request === requested.request);
    return replied?.kind === 'replied' && replied.outcome.kind === 'ok'
      ? [{ requested, replied, outcome: replied.outcome }]
      : [];
  });
}

/** For a read of a value that a completed write had overwritten, judged by what the clients saw. */
function getOverwrittenReadHeadline(events: readonly RareEvent[], wording: Wording): Partial<Finding> {
  const completedOperations = listSuccessfulOperations(events);
  for (const { requested, replied, outcome } of completedOperations) {
    const { kind, key } = requested.operation;
    const newerWrite = completedOperations.findLast(
      (operation) =>
        operation.replied.tick < requested.tick && writtenValue(operation.requested.operation) !== null,
    );
    const value = newerWrite === undefined ? null : writtenValue(newerWrite.requested.operation);
    if (kind !== 'read' || newerWrite === undefined || value === null || value === outcome.value) continue;
    // Concurrent writes may take effect in any order.
    const writesOfReadValue = completedOperations.filter(
      (operation) => writtenValue(operation.requested.operation) === outcome.value,
    );
    if (writesOfReadValue.some((source) => source.replied.tick >= newerWrite.requested.tick)) continue;
    return {
      what: `A read of ${formatKey(key)} returned ${formatValue(outcome.value)} at ${wording.time(replied.tick)}, after ${formatValue(value)} had been written`,
    };
  }
  return {};
}

/** For a stale read that the story (the explanation) has traced to outdated replicas, which are blamed. */
function getStaleReadHeadline({ events }: Recording, trace: TraceIndex, { lines }: Story): Partial<Finding> {
  // `draftStaleReadLine` marks its line with a fractional index, just after that of the reply.
  const staleReadLine = lines.find(({ eventIndex }) => !Number.isInteger(eventIndex));
  const replied = staleReadLine === undefined ? undefined : events[Math.floor(staleReadLine.eventIndex)];
  if (staleReadLine === undefined || replied?.kind !== 'replied') return {};
  const requested = events.find((event) => event.kind === 'requested' && event.request === replied.request);
  if (requested?.kind !== 'requested') return {};
  // Of the lines about the replicas' answers to this read, only those about an outdated answer are `strong`.
  const outdatedAnswerLines = lines.filter(({ eventIndex, weight }) => {
    const event = events[eventIndex];
    if (weight !== 'strong' || event?.kind !== 'noted' || event.note.kind !== 'operation-judged')
      return false;
    return event.note.request === replied.request;
  });
  const [firstLine] = outdatedAnswerLines;
  return {
    what: `A read of ${formatKey(requested.operation.key)} returned an outdated value at tick ${staleReadLine.tick}`,
    why:
      firstLine === undefined
        ? ''
        : (describePause(trace, requested, events[firstLine.eventIndex]) ?? firstLine.text),
    moment: Math.floor(staleReadLine.eventIndex) + 1,
    key: requested.operation.key,
    nodes: outdatedAnswerLines.flatMap(({ eventIndex }) => {
      const event = events[eventIndex];
      return event !== undefined && 'node' in event ? [event.node] : [];
    }),
  };
}

/**
 * Describes the pause that made a replica miss the last write acknowledged before a read, if there was one.
 * @param answer the event in which the replica answered the read with an outdated value
 */
function describePause(
  trace: TraceIndex,
  read: Extract<TraceEvent, { kind: 'requested' }>,
  answer: TraceEvent | undefined,
): string | undefined {
  if (answer?.kind !== 'noted' || answer.note.kind !== 'operation-judged') return undefined;
  const writes = [...trace.requests.values()].flatMap(({ requested, replied }) => {
    const [request, reply] = [requested[0]?.event, replied[0]?.event];
    if (request?.operation.key !== read.operation.key || request.operation.kind === 'read') return [];
    return reply?.outcome.kind === 'ok' && reply.tick < read.tick
      ? [{ from: request.tick, to: reply.tick }]
      : [];
  });
  const write = writes.at(-1);
  if (write === undefined) return undefined;
  const pause = new FaultTimeline(trace).findFault(answer.node, write.from, write.from, ['paused']);
  // The pause must cover the whole write, and be over by the time the replica answers.
  if (pause === undefined || pause.to < write.to || pause.to > answer.tick) return undefined;
  return `${nodeName(answer.node)} was paused from tick ${pause.from} to ${pause.to}, missed the write at tick ${write.from}, and still answers ${formatValue(answer.note.value)}`;
}

function toOperationFinding(run: PlayedRun, failure: OperationFailure): Finding {
  const { symptom, cause, key, unavailableNodes, hostFaults, tick, request } = failure;
  const operation = run.trace.requests.get(request);
  const end = operation?.replied[0]?.event ?? operation?.gaveUp[0]?.event;
  const requested = operation?.requested[0]?.event;
  return {
    what: symptom,
    why: cause,
    key,
    nodes: unavailableNodes,
    moment: requested === undefined ? 0 : run.getEventIndex(requested) + 1,
    from: hostFaults.reduce((earliest, fault) => Math.min(earliest, fault.tick), tick),
    to: end?.tick ?? tick,
    blame: hostFaults.length > 0 ? 'nodes' : 'links',
    acts: findResponsibleActs(run, failure),
    row: undefined,
    events: [requested, end].filter((event) => event !== undefined),
  };
}

const ACT_KIND_BY_EVENT_KIND: Readonly<Partial<Record<RareEvent['kind'], Act['kind']>>> = {
  'host-crashed': 'crash',
  'host-paused': 'pause',
};

/**
 * Returns the numbers of the acts (scheduled scenario steps) that injected the faults behind a failure. An
 * act that picks its hosts at run time is assumed to match any host.
 */
function findResponsibleActs(
  { scenario }: PlayedRun,
  { hostFaults, linkFaultIds }: { hostFaults: readonly RareEvent[]; linkFaultIds: readonly number[] },
): readonly number[] {
  const responsibleActs = scenario.acts.filter((act) => {
    if (act.kind === 'install-fault' || act.kind === 'isolate') return linkFaultIds.includes(act.fault);
    return hostFaults.some((event) => {
      if (act.at !== event.tick || act.kind !== ACT_KIND_BY_EVENT_KIND[event.kind] || !('hosts' in act))
        return false;
      const host = 'node' in event ? hostNumber(event.node, scenario.hosts.length) : 0;
      return act.hosts.kind !== 'numbers' || act.hosts.numbers.includes(host);
    });
  });
  return responsibleActs.map(({ number }) => number);
}

function capitalize(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}
