import type { EventLog } from '../../explore/recorded/event-log.ts';
import { getKindCode, NO_MESSAGE } from '../../explore/recorded/event-log.ts';
import type { Family } from '../diagram/families.ts';
import { FAMILIES, familyOf } from '../diagram/families.ts';

/** The filter of the event list. */
export interface EventChoice {
  /** Families of messages that are left out. */
  readonly hidden: ReadonlySet<Family>;
  /** undefined: all nodes. */
  readonly node: number | undefined;
  /** The indexes of the events to choose from, ascending; undefined: all. */
  readonly among: Int32Array | undefined;
}

/** Frequent events that are hidden together with gossip. */
const ROUTINE = new Set(['elapsed', 'appended'].map(getKindCode));

/** Finds the events that pass a filter. @returns their indexes, ascending */
export function chooseEvents(log: EventLog, { hidden, node, among }: EventChoice): Int32Array {
  const indexes = new Int32Array(among?.length ?? log.length);
  let count = 0;
  for (let nth = 0; nth < indexes.length; nth += 1) {
    const at = among === undefined ? nth : (among[nth] as number);
    if (node !== undefined && log.node[at] !== node && log.peer[at] !== node) continue;
    const message = log.message[at] as number;
    const isRoutine = message === NO_MESSAGE && ROUTINE.has(log.kind[at] as number);
    const family = isRoutine ? 'members' : message === NO_MESSAGE ? undefined : FAMILIES[familyOf(message)];
    if (family !== undefined && hidden.has(family)) continue;
    indexes[count] = at;
    count += 1;
  }
  return indexes.slice(0, count);
}
