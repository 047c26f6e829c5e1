import type { Change } from '../../explore/recorded/change.ts';
import { isRemoval } from '../../explore/recorded/change.ts';
import type { Playback } from '../../explore/recorded/playback.ts';
import { count } from '../../lib/words.ts';
import { renameHosts } from '../../scenario/format/rename-hosts.ts';
import { findRemovedFaults } from '../band/fault-stretches.ts';
import { HOST_BUTTONS } from './fault-changes.ts';

/** Further changes are only counted. */
const MAX_DESCRIBED = 2;

/**
 * Derives the name of a fork from its changes. The name is not stored in links, so a link cannot misrepresent its
 * changes.
 * @param changes the validated changes that turned `origin` into `fork`
 */
export function describeChanges(changes: readonly Change[], origin: Playback, fork: Playback): string {
  const removed = changes.some(isRemoval) ? findRemovedFaults(origin, fork) : [];
  const removedActs = changes.filter(isRemoval).flatMap(({ without }) => without);
  const texts = [
    ...removed.map(({ text, from }) => `without “${text}” at ${from}`),
    ...(removed.length === 0 && removedActs.length > 0
      ? [`without ${count(removedActs.length, 'fault')}`]
      : []),
    ...changes.flatMap((change) =>
      isRemoval(change) ? [] : describeFault({ ...renameHosts(change, fork.names), at: change.at }),
    ),
  ];
  const rest = texts.length - MAX_DESCRIBED;
  return [...texts.slice(0, MAX_DESCRIBED), ...(rest > 0 ? [`and ${count(rest, 'more change')}`] : [])].join(
    ', ',
  );
}

/** Faults offered in menus have their own labels; all others use the syntax of scenario files. */
function describeFault(change: Change): string {
  const { at, ...fields } = change;
  const host = Object.values(fields).find((value) => typeof value === 'string') ?? '';
  const button = HOST_BUTTONS.find(({ press }) => JSON.stringify(press(at, host)) === JSON.stringify(change));
  if (button !== undefined) return `${host} ${button.effect} at ${at}`;
  const { packet, partition, oneWay, until } = fields;
  if (packet !== undefined) {
    const { from, to, sent, lost, late } = packet as Readonly<Record<string, unknown>>;
    const message = `a message ${from} → ${to} of tick ${sent}`;
    if (lost === true) return `${message} is lost`;
    if (typeof late === 'number') return `${message} is ${count(late, 'tick')} late`;
  }
  const end = until === undefined ? '' : ` until ${until}`;
  if ('slow' in fields)
    return `${formatValue(fields['slow'])} is slow by ${fields['by']} ticks at ${at}${end}`;
  if (Array.isArray(partition) && partition.length === 2) {
    const [first, second] = partition.map(formatValue);
    return `${first} ${oneWay === true ? `cannot reach ${second}` : 'cut off'} at ${at}${end}`;
  }
  return `${formatValue({ ...fields, until: undefined })} at ${at}${end}`;
}

/** `crash n2 n3, for 10`. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(formatValue).join(' ');
  if (typeof value !== 'object' || value === null) return `${value}`;
  return Object.entries(value)
    .flatMap(([name, part]) => (part === undefined ? [] : `${name} ${formatValue(part)}`))
    .join(', ');
}
