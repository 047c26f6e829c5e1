import { type EventLog, getKindCode, NO_MESSAGE } from '../../runner/report/recording/event-log.ts';
import { FAMILIES, type Family, familyIndexOf } from '../world/families.ts';

/** The filter of the event list. */
export interface EventFilter {
  /** The message families (such as gossip or repair) to leave out. */
  readonly hiddenFamilies: ReadonlySet<Family>;
  /** If set, keeps only the events that involve this node. */
  readonly node: number | undefined;
  /** If set, only these event indexes are considered, such as the results of a text search. Ascending. */
  readonly candidates: Int32Array | undefined;
}

/** Timer and log-append events are so frequent that they are hidden together with gossip (`members`). */
const ROUTINE_KINDS = new Set(['elapsed', 'appended'].map(getKindCode));

/** Returns the indexes of the events that pass the filter, in ascending order. */
export function filterEvents(log: EventLog, { hiddenFamilies, node, candidates }: EventFilter): Int32Array {
  const indexes = new Int32Array(candidates?.length ?? log.length);
  let count = 0;
  for (let position = 0; position < indexes.length; position += 1) {
    const eventIndex = candidates === undefined ? position : (candidates[position] as number);
    if (node !== undefined && log.node[eventIndex] !== node && log.peer[eventIndex] !== node) continue;
    const message = log.message[eventIndex] as number;
    let family: Family | undefined;
    if (message !== NO_MESSAGE) family = FAMILIES[familyIndexOf(message)];
    else if (ROUTINE_KINDS.has(log.kind[eventIndex] as number)) family = 'members';
    if (family !== undefined && hiddenFamilies.has(family)) continue;
    indexes[count] = eventIndex;
    count += 1;
  }
  return indexes.slice(0, count);
}
