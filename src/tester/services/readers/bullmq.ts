/**
 * Leaves out what BullMQ records of how it got its jobs done, which depends on timing. What stays says which jobs
 * were added, and in which state they are. Source: its scripts in `src/commands`.
 */
import type { Row } from '../traffic/stored-data.ts';

/** The counter of IDs also counts an attempt to add a job that exists. */
const INTERNAL_KEYS = ['id', 'pc', 'marker', 'stalled', 'stalled-check'];
/** How often a job was started or found stalled. */
const INTERNAL_FIELDS = ['ats', 'stc', 'stalledCounter'];

/** Returns the prefix of a queue's keys, if this is the hash with its settings. */
export function findQueuePrefix(key: string, value: unknown): string | undefined {
  const isMeta = key.endsWith(':meta') && Array.isArray(value) && value.includes('opts.maxLenEvents');
  return isMeta ? key.slice(0, -'meta'.length) : undefined;
}

/** @param name the key without the prefix of its queue */
export function isBookkeeping(name: string, entry: unknown): boolean {
  return INTERNAL_KEYS.includes(name) || (name === 'events' && Array.isArray(entry) && entry[1] !== 'added');
}

export function dropInternalFields(row: Row): Row {
  return row.filter(([field]) => !INTERNAL_FIELDS.includes(field));
}
