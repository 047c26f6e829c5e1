import type { Change } from '../../explore/recorded/change.ts';
import { isRemoval } from '../../explore/recorded/change.ts';
import type { Playback } from '../../explore/recorded/playback.ts';
import { count } from '../../lib/words.ts';
import { renameHosts } from '../../scenario/format/rename-hosts.ts';
import { findRemovedFaults } from '../band/fault-intervals.ts';
import { HOST_BUTTONS } from './fault-changes.ts';

/** The number of changes that a name spells out. The rest are only counted. */
const MAX_DESCRIBED = 2;

/**
 * Builds the display name of a fork (a rerun with changes), such as `n2 crashes at 40`. The name is derived
 * instead of being stored in links, so a link cannot misrepresent its changes.
 * @param changes the validated changes that turned `origin` into `fork`
 */
export function describeChanges(changes: readonly Change[], origin: Playback, fork: Playback): string {
  const removedFaults = changes.some(isRemoval) ? findRemovedFaults(origin, fork) : [];
  const removedActs = changes.filter(isRemoval).flatMap(({ without }) => without);
  const texts = [
    ...removedFaults.map(({ text, from }) => `without “${text}” at ${from}`),
    // Removed scenario entries (acts) that match no fault on the timeline are only counted.
    ...(removedFaults.length === 0 && removedActs.length > 0
      ? [`without ${count(removedActs.length, 'fault')}`]
      : []),
    ...changes.flatMap((change) =>
      isRemoval(change) ? [] : describeFault({ ...renameHosts(change, fork.names), at: change.at }),
    ),
  ];
  const omittedCount = texts.length - MAX_DESCRIBED;
  return [
    ...texts.slice(0, MAX_DESCRIBED),
    ...(omittedCount > 0 ? [`and ${count(omittedCount, 'more change')}`] : []),
  ].join(', ');
}

/**
 * Describes an added fault. Faults offered in the menus have custom wording; others use the scenario file
 * syntax.
 */
function describeFault(change: Change): string {
  const { at, ...fields } = change;
  const host = Object.values(fields).find((value) => typeof value === 'string') ?? '';
  // Recognize a menu entry by checking whether it would create this very change.
  const menuEntry = HOST_BUTTONS.find(
    ({ createChange }) => JSON.stringify(createChange(at, host)) === JSON.stringify(change),
  );
  if (menuEntry !== undefined) return `${host} ${menuEntry.effect} at ${at}`;
  const { packet, partition, oneWay, until } = fields;
  if (packet !== undefined) {
    // The scenario builder has validated the change, so `packet` is an object.
    const { from, to, sent, lost, late } = packet as Readonly<Record<string, unknown>>;
    const message = `a message ${from} → ${to} of tick ${sent}`;
    if (lost === true) return `${message} is lost`;
    if (typeof late === 'number') return `${message} is ${count(late, 'tick')} late`;
  }
  const untilSuffix = until === undefined ? '' : ` until ${until}`;
  if ('slow' in fields)
    return `${formatValue(fields['slow'])} is slow by ${fields['by']} ticks at ${at}${untilSuffix}`;
  if (Array.isArray(partition) && partition.length === 2) {
    const [firstSide, secondSide] = partition.map(formatValue);
    return `${firstSide} ${oneWay === true ? `cannot reach ${secondSide}` : 'cut off'} at ${at}${untilSuffix}`;
  }
  return `${formatValue({ ...fields, until: undefined })} at ${at}${untilSuffix}`;
}

/** Formats a JSON value as plain words: `{ crash: ['n2', 'n3'], for: 10 }` becomes `crash n2 n3, for 10`. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(formatValue).join(' ');
  if (typeof value !== 'object' || value === null) return `${value}`;
  return Object.entries(value)
    .flatMap(([name, fieldValue]) => (fieldValue === undefined ? [] : `${name} ${formatValue(fieldValue)}`))
    .join(', ');
}
