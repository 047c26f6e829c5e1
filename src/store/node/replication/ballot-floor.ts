/**
 * The ballot floor is a promise for all keys at once: a replica refuses every ballot and every client write below it.
 * It and the end of a promise are logged as `promise` entries, since older versions take a new kind for disk damage.
 */
import type { Key } from '../../../base/model/ids.ts';

/** The key under which the floor is promised. No record has it. */
export const FLOOR_KEY = '' as Key;

/** Real ballots count from 1, so a promise with this counter refuses nothing. */
export const RETIRED_COUNTER = 0;
