import { type EventLog, getKindCode } from '../../runner/report/recording/event-log.ts';
import { familyIndexOf, GOSSIP_INDEX } from '../world/families.ts';

/** The filter of the event list. */
export interface EventFilter {
  /** The codes of the messages to leave out. */
  readonly hiddenCodes: ReadonlySet<number>;
  /** If set, keeps only the events that involve this node. */
  readonly node: number | undefined;
  /** If set, only these event indexes are considered, such as the results of a text search. Ascending. */
  readonly candidates: Int32Array | undefined;
}

/** Timer and log-append events are so frequent that they are hidden together with gossip (`members`). */
const ROUTINE_KINDS = new Set(['elapsed', 'appended'].map(getKindCode));

/** Returns the indexes of the events that pass the filter, in ascending order. */
export function filterEvents(log: EventLog, { hiddenCodes, node, candidates }: EventFilter): Int32Array {
  const indexes = new Int32Array(candidates?.length ?? log.length);
  const hidesRoutine = [...hiddenCodes].some((code) => familyIndexOf(code) === GOSSIP_INDEX);
  let count = 0;
  for (let position = 0; position < indexes.length; position += 1) {
    const eventIndex = candidates === undefined ? position : (candidates[position] as number);
    if (node !== undefined && log.node[eventIndex] !== node && log.peer[eventIndex] !== node) continue;
    if (hiddenCodes.has(log.message[eventIndex] as number)) continue;
    if (hidesRoutine && ROUTINE_KINDS.has(log.kind[eventIndex] as number)) continue;
    indexes[count] = eventIndex;
    count += 1;
  }
  return indexes.slice(0, count);
}
