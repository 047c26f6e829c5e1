import { formatRanges, joinWithAnd } from '../../../base/lib/words.ts';
import { maskText, toOneLine } from '../../../base/os/secrets.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { formatListing, formatSelection } from '../../../sim/trace/format/listing.ts';
import { formatVersion, sanitizeOutput } from '../../../sim/trace/format/name.ts';
import { formatWatchEvent, hasNoReason } from '../../../sim/trace/format/operation.ts';
import { nameCallee, nameReplier } from '../../../sim/trace/format/parties.ts';
import { formatTimeColumn, type Wording } from '../../../sim/trace/format/wording.ts';
import { describeEvent, TRACE_FORMAT } from '../../run/trace.ts';
import { formatDamage } from './node-actions.ts';
import type { Paint } from './paint.ts';

type Operation = Extract<RareEvent, { kind: 'requested' }>['operation'];
type Outcome = Extract<RareEvent, { kind: 'replied' }>['outcome'];
type Note = Extract<RareEvent, { kind: 'noted' }>['note'];

/**
 * Formats an event of a witness (the evidence for a failed check) as terminal output. Witnesses
 * hold only rare events: faults, requests, replies and notes. Events about clients and hosts are spelled
 * out here; the others read as in a trace.
 */
export function formatEvent(event: RareEvent, paint: Paint, wording: Wording): readonly string[] {
  const tick = paint.faint(formatTimeColumn(event.tick, wording));
  // Each line that a program has printed gets its own time and host. Any other event is one line.
  const texts =
    event.kind === 'noted' && event.note.kind === 'said'
      ? maskText(event.note.text)
          .split('\n')
          .map((line) => `${wording.label(event.node)}: ${line}`)
      : [toOneLine(formatEventText(event, wording))];
  return texts.map((text) => `${tick} ${sanitizeOutput(text)}`);
}

function formatEventText(event: RareEvent, wording: Wording): string {
  switch (event.kind) {
    case 'requested': {
      const sender = event.client === undefined ? 'the scenario' : `client ${event.client}`;
      return `${sender} calls ${nameCallee(event, wording, 'label')}: ${formatOperation(event.operation)} (request ${event.request})`;
    }
    case 'replied':
      return `${nameReplier(event, wording, 'label')} replies to request ${event.request}: ${formatOutcome(event.outcome)}`;
    case 'keys-requested':
      return `client ${event.client} calls ${wording.label(event.node)}: ${formatListing(event.listing)} (listing ${event.request})`;
    case 'keys-replied': {
      const { node, request, page } = event;
      const result =
        page.kind === 'ok' ? `${page.keys.join(' ')}, then ${page.next ?? 'no more'}` : page.reason;
      return `${wording.label(node)} replies to listing ${request}: ${result}`;
    }
    case 'watch-opened':
      return `client ${event.client} watches ${formatSelection(event.selection)} at ${wording.label(event.node)} (watch ${event.watch})`;
    case 'watch-told':
      return `${wording.label(event.node)} notifies watch ${event.watch}: ${formatWatchEvent(event.told)}`;
    case 'watch-closed':
      return `watch ${event.watch} at ${wording.label(event.node)} is closed`;
    case 'gave-up':
      return `client ${event.client} stops waiting for request ${event.request}`;
    case 'noted': {
      // A note is an event that a node reports about its own state.
      const { note } = event;
      const isOperation = note.kind === 'operation-judged' || note.kind === 'operation-decided';
      return `${wording.label(event.node)}: ${isOperation ? formatOperationNote(note) : TRACE_FORMAT.formatNote(note)}`;
    }
    case 'surveyed':
      return `${wording.label(event.node)} at the end: ${formatFinalState(event)}`;
    case 'host-created':
    case 'host-started':
    case 'host-crashed':
    case 'host-paused':
    case 'host-resumed':
      return `${wording.label(event.node)} ${event.kind.slice('host-'.length)}`;
    case 'host-slowed':
      return `${wording.label(event.node)} slowed by ${wording.duration(event.byTicks)}`;
    case 'clock-changed':
      return `clock of ${wording.label(event.node)}: ${event.fault}`;
    case 'disk-changed':
      return `disk of ${wording.label(event.node)}: ${event.fault}`;
    case 'disk-damaged':
      return `disk of ${wording.label(event.node)}: ${formatDamage(event.torn, event.rotten)}`;
    case 'healed':
      return 'all faults end';
    case 'loss-changed':
      return `loss is ${event.loss.numerator}/${event.loss.denominator}`;
    case 'act-skipped':
      return `skipped: ${event.act}, because ${event.reason}`;
    default:
      return describeEvent(event, wording);
  }
}

/** Formats the state that a node is `surveyed` in at the end. A witness has only the records that matter. */
function formatFinalState({ records, members }: Extract<RareEvent, { kind: 'surveyed' }>): string {
  const copies = records.map(
    ({ key, value, version }) => `${key} = ${value ?? 'deleted'} (${formatVersion(version)})`,
  );
  const stored = copies.length > 0 ? joinWithAnd(copies) : '0 keys';
  return `holds ${stored}, sees nodes ${formatRanges(members)}`;
}

function formatOperation(operation: Operation): string {
  const valueSuffix = 'value' in operation ? ` = ${operation.value}` : '';
  return `${operation.kind} ${operation.key}${valueSuffix}`;
}

function formatOutcome(outcome: Outcome): string {
  if (outcome.kind === 'ok') return `ok, ${outcome.value ?? 'no value'}`;
  return hasNoReason(outcome) ? outcome.kind : `${outcome.kind}, ${outcome.reason}`;
}

/** Formats how a replica judged an operation or its coordinator decided it, with the replicas. */
function formatOperationNote(
  note: Extract<Note, { kind: 'operation-judged' | 'operation-decided' }>,
): string {
  const { request, verb, key, value, success, version, replicas } = note;
  const action = note.kind === 'operation-judged' ? 'judges' : 'decides';
  const operation = `${verb} ${key}${value === null ? '' : ` = ${value}`}`;
  const versionSuffix = version === undefined ? '' : ` as ${formatVersion(version)}`;
  const result = success ? 'success' : 'failure';
  const replicasSuffix = replicas === undefined ? '' : `, replicas ${joinWithAnd(replicas.map(String))}`;
  return `${action} request ${request}, ${operation}${versionSuffix}: ${result}${replicasSuffix}`;
}
