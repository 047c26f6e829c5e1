import { formatCount } from '../../base/lib/words.ts';
import { isRemoval, type ScenarioChange } from '../../runner/report/recording/change.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import { renameHosts } from '../../scenario/format/rename-hosts.ts';
import { formatKey } from '../../sim/trace/format/name.ts';
import { findRemovedFaults } from '../world/fault-intervals.ts';
import { HOST_BUTTONS } from './fault-changes.ts';
import { REQUEST_VERBS } from './request-change.ts';

/** The number of changes that a name spells out. The rest are only counted. */
const MAX_DESCRIBED = 2;

/**
 * Builds the display name of a fork (a rerun with changes), such as `n2 crashes at 40`. The name is derived
 * instead of being stored in links, so a link cannot misrepresent its changes.
 * @param changes the validated changes that turned `origin` into `fork`
 */
export function describeChanges(
  changes: readonly ScenarioChange[],
  origin: Playback,
  fork: Playback,
): string {
  const texts = [
    ...describeRemovals(changes, origin, fork),
    ...changes
      .filter((change) => !isRemoval(change))
      .map((change) => describeAddedFault(change, fork) + describeTime(change)),
  ];
  const omittedCount = texts.length - MAX_DESCRIBED;
  const shownText = texts.slice(0, MAX_DESCRIBED).join(', ');
  return omittedCount > 0 ? `${shownText}, and ${formatCount(omittedCount, 'more change')}` : shownText;
}

/** Names the faults that the fork lacks, or counts the removed entries if none is on the timeline. */
function describeRemovals(
  changes: readonly ScenarioChange[],
  origin: Playback,
  fork: Playback,
): readonly string[] {
  const removedEntryCount = changes.filter(isRemoval).flatMap(({ without }) => without).length;
  if (removedEntryCount === 0) return [];
  const texts = findRemovedFaults(origin, fork).map(({ text, from: tick }) => `without “${text}” at ${tick}`);
  return texts.length > 0 ? texts : [`without ${formatCount(removedEntryCount, 'fault')}`];
}

/** Faults that the menus offer have a wording of their own; others use the syntax of a scenario file. */
export function describeAddedFault(change: ScenarioChange, { names }: Playback): string {
  const { at: _, until: __, ...fields } = renameHosts(change, names) as Fields;
  return (
    describeHostButton(fields) ??
    describeClock(fields) ??
    describeSlowdown(fields) ??
    describePartition(fields) ??
    ('remove' in fields ? 'a fault of the network ends' : undefined) ??
    describeRequest(fields) ??
    describePacketFault(fields) ??
    formatValue(fields)
  );
}

/** The fault of a packet is described with the tick in which the packet is sent. */
function describeTime({ at, until, packet }: ScenarioChange): string {
  if (packet !== undefined) return '';
  return until === undefined ? ` at ${at}` : ` at ${at} until ${until}`;
}

/** The fields of a fault in a scenario file. The functions below return undefined for other faults. */
type Fields = Readonly<Record<string, unknown>>;

/** Recognizes a button of a node's menu by checking whether it would create this very change. */
function describeHostButton(fields: Fields): string | undefined {
  // Such a change has the form `{ at: 40, crash: 'n2' }`, so its first string is the host.
  const host = Object.values(fields).find((value) => typeof value === 'string') ?? '';
  const json = JSON.stringify({ at: 0, ...fields });
  const button = HOST_BUTTONS.find(({ createChange }) => JSON.stringify(createChange(0, host)) === json);
  return button && `${host} ${button.effect}`;
}

function describePacketFault({ packet = {} }: Fields): string | undefined {
  const { from: sender, to: receiver, sent: sentTick, lost, late } = packet as Fields;
  const message = `a message ${sender} → ${receiver} of tick ${sentTick}`;
  if (lost === true) return `${message} is lost`;
  return typeof late === 'number' ? `${message} is ${formatCount(late, 'tick')} late` : undefined;
}

function describeRequest({ operation = {} }: Fields): string | undefined {
  const fields = operation as Fields;
  const verb = REQUEST_VERBS.find((name) => name in fields);
  const { by = 'any' } = fields;
  return verb && `${by === 'any' ? 'a node' : by} is asked to ${verb} ${formatKey(`${fields[verb]}`)}`;
}

function describeClock({ clock = {} }: Fields): string | undefined {
  const { host, offset, ...others } = clock as Fields;
  if (typeof offset !== 'number' || Object.keys(others).length > 0) return undefined;
  return `the clock of ${formatValue(host)} is ${formatCount(Math.abs(offset), 'tick')} ${offset < 0 ? 'behind' : 'ahead'}`;
}

function describeSlowdown({ slow: hosts, by: delayTicks }: Fields): string | undefined {
  return hosts === undefined ? undefined : `${formatValue(hosts)} is slow by ${delayTicks} ticks`;
}

function describePartition({ partition, oneWay }: Fields): string | undefined {
  if (!Array.isArray(partition) || partition.length !== 2) return undefined;
  const [firstSide, secondSide] = partition.map(formatValue);
  return oneWay === true ? `${firstSide} cannot reach ${secondSide}` : `${firstSide} is cut off`;
}

/** Formats a JSON value as plain words: `{ crash: ['n2', 'n3'], for: 10 }` becomes `crash n2 n3, for 10`. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(formatValue).join(' ');
  if (typeof value !== 'object' || value === null) return `${value}`;
  return Object.entries(value)
    .flatMap(([name, fieldValue]) => (fieldValue === undefined ? [] : `${name} ${formatValue(fieldValue)}`))
    .join(', ');
}
