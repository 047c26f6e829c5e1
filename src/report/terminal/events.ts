import { count, list, ranges } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import { formatNote, formatRareEvent } from '../../trace/format/event.ts';
import { formatListing, formatSelection } from '../../trace/format/listing.ts';
import { formatWatchEvent } from '../../trace/format/operation.ts';
import type { Paint } from './paint.ts';

type Operation = Extract<RareEvent, { kind: 'requested' }>['operation'];
type Outcome = Extract<RareEvent, { kind: 'replied' }>['outcome'];
type Version = Extract<RareEvent, { kind: 'surveyed' }>['records'][number]['version'];
type Note = Extract<RareEvent, { kind: 'noted' }>['note'];

/**
 * Formats an event of a witness (the evidence for a failed check) as one line of terminal output.
 * @param context the failure's description; a node's final state lists only the keys mentioned in it
 */
export function formatEvent(event: RareEvent, context: string, paint: Paint): string {
  const tick = paint.faint(`tick ${`${event.tick}`.padEnd(5)}`);
  return `${tick} ${describeEvent(event, context)}`;
}

function describeEvent(event: RareEvent, context: string): string {
  switch (event.kind) {
    case 'requested': {
      const sender = event.client === undefined ? 'the scenario' : `client ${event.client}`;
      return `${sender} asks node ${event.node}: ${formatOperation(event.operation)} (request ${event.request})`;
    }
    case 'replied':
      return `node ${event.node} answers request ${event.request}: ${formatOutcome(event.outcome)}`;
    case 'keys-requested':
      return `client ${event.client} asks node ${event.node}: ${formatListing(event.listing)} (listing ${event.request})`;
    case 'keys-replied': {
      const { node, request, page } = event;
      const result =
        page.kind === 'ok' ? `${page.keys.join(' ')}, then ${page.next ?? 'no more'}` : page.reason;
      return `node ${node} answers listing ${request}: ${result}`;
    }
    case 'watch-opened':
      return `client ${event.client} watches ${formatSelection(event.selection)} at node ${event.node} (watch ${event.watch})`;
    case 'watch-told':
      return `node ${event.node} tells watch ${event.watch}: ${formatWatchEvent(event.told)}`;
    case 'watch-closed':
      return `watch ${event.watch} at node ${event.node} is over`;
    case 'gave-up':
      return `client ${event.client} waits no longer for request ${event.request}`;
    case 'noted':
      return `node ${event.node}: ${describeNote(event.note)}`;
    case 'surveyed':
      return `node ${event.node} at the end: ${describeSurvey(event, context)}`;
    case 'host-created':
    case 'host-started':
    case 'host-crashed':
    case 'host-paused':
    case 'host-resumed':
      return `node ${event.node} ${event.kind.slice('host-'.length)}`;
    case 'host-slowed':
      return `node ${event.node} slowed by ${count(event.byTicks, 'tick')}`;
    case 'clock-changed':
      return `clock of node ${event.node}: ${event.fault}`;
    case 'disk-changed':
      return `disk of node ${event.node}: ${event.fault}`;
    case 'disk-damaged':
      return `disk of node ${event.node}: ${event.torn} torn, ${event.rotten} rotten`;
    case 'healed':
      return 'all faults end';
    case 'loss-changed':
      return `loss is ${event.loss.numerator}/${event.loss.denominator}`;
    case 'act-skipped':
      return `skipped: ${event.act}, because ${event.reason}`;
    default:
      return formatRareEvent(event);
  }
}

/**
 * Describes a node's final state: its records of the keys mentioned in `context`, or just its key count if
 * there are none.
 */
function describeSurvey(
  { records, members }: Extract<RareEvent, { kind: 'surveyed' }>,
  context: string,
): string {
  // Split into words, keeping the hyphens that keys may contain.
  const contextWords = new Set(context.split(/[^\w-]+/));
  const matches = records
    .filter(({ key }) => contextWords.has(key))
    .map(({ key, value, version }) => `${key} = ${value ?? 'deleted'} (${formatVersion(version)})`);
  const stored = matches.length > 0 ? list(matches) : count(records.length, 'key');
  return `holds ${stored}, sees nodes ${ranges(members)}`;
}

/**
 * Formats a version such as `7@n2.1`: counter, writer and the writer's incarnation. A trailing `+` marks an
 * expired value.
 */
function formatVersion({ counter, writer, incarnation, expired }: Version): string {
  return `${counter}@n${writer}.${incarnation}${expired === true ? '+' : ''}`;
}

function formatOperation(operation: Operation): string {
  const valueSuffix = 'value' in operation ? ` = ${operation.value}` : '';
  return `${operation.kind} ${operation.key}${valueSuffix}`;
}

function formatOutcome(outcome: Outcome): string {
  if (outcome.kind === 'ok') return outcome.value === null ? 'ok' : `ok, ${outcome.value}`;
  return `${outcome.kind}, ${outcome.reason}`;
}

/** Describes the outcome of a starting process's request to run as the node named on its disk. */
function describeIdentityClaim(
  note: Extract<Note, { kind: 'claim-granted' | 'claim-refused' | 'superseded' }>,
): string {
  if (note.kind === 'claim-granted') return `begins as incarnation ${note.incarnation}`;
  if (note.kind === 'superseded') return 'is another process now, most owners say';
  return note.because === 'taken'
    ? `is refused by node ${note.by}, which hears another process in its place`
    : `has an older disk than node ${note.by} remembers, and learns anew what it should hold`;
}

/** Describes how a replica judged an operation, or how its coordinator decided it. */
function describeOperationNote(
  note: Extract<Note, { kind: 'operation-judged' | 'operation-decided' }>,
): string {
  const { request, verb, key, value, success, version, replicas } = note;
  const action = note.kind === 'operation-judged' ? 'judges' : 'decides';
  const operation = `${verb} ${key}${value === null ? '' : ` = ${value}`}`;
  const versionSuffix = version === undefined ? '' : ` as ${formatVersion(version)}`;
  const result = success ? 'success' : 'failure';
  const replicasSuffix = replicas === undefined ? '' : `, replicas ${list(replicas.map(String))}`;
  return `${action} request ${request}, ${operation}${versionSuffix}: ${result}${replicasSuffix}`;
}

/** Describes a note, which is an event that a node reports about its own state. */
function describeNote(note: Note): string {
  switch (note.kind) {
    case 'group-started':
      return 'starts the group';
    case 'join-requested':
      return `asks node ${note.introducer} to join`;
    case 'join-refused':
      return `is refused by node ${note.introducer}, which is of the cluster '${note.cluster}'`;
    case 'claim-granted':
    case 'claim-refused':
    case 'superseded':
      return describeIdentityClaim(note);
    case 'member-joined':
    case 'member-suspected':
    case 'member-cleared':
    case 'member-removed':
      return `${note.kind.slice('member-'.length)} node ${note.member}`;
    case 'operation-judged':
    case 'operation-decided':
      return describeOperationNote(note);
    case 'records-sent':
      return `sends ${count(note.records, 'record')} to node ${note.target}`;
    case 'record-dropped':
      return `drops its copy of ${note.key}`;
    case 'epoch-adopted': {
      const { epoch, owners, target } = note;
      const targetSuffix = target === undefined ? '' : `, soon ${list(target.map(String))}`;
      return `is in epoch ${epoch} of the ring: ${list(owners.map(String))}${targetSuffix}`;
    }
    case 'owners-given-up': {
      const lostRanges = `${note.arcs} of ${count(note.of, 'range')}`;
      return `gives up ${list(note.owners.map(String))}, and what only they knew of ${lostRanges}`;
    }
    case 'losses-relearned':
      return `holds again what its disk had lost, by what ${count(note.members, 'member')} told`;
    case 'hint-kept':
      return `keeps ${note.key} for node ${note.owner}`;
    case 'hint-dropped':
      return `keeps ${note.key} for node ${note.owner} no more: ${note.reason}`;
    case 'hints-sent':
      return `hands ${count(note.records, 'record')} over to node ${note.target}`;
    case 'record-expired':
      return `ends ${note.key}, which has expired, as ${formatVersion(note.version)}`;
    case 'tombstone-purged':
    case 'value-refuted':
      return `forgets ${note.key} as ${formatVersion(note.version)}, deleted for good`;
    case 'lease-waited-out':
      return `waited until the lease of node ${note.holder} on ${note.key} was over`;
    case 'log-shortened':
      return `replaces ${count(note.from, 'entry', 'entries')} of its log by a snapshot of ${note.to}`;
    default:
      return formatNote(note);
  }
}
