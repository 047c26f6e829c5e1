import { BIT_COMMANDS } from './bits.ts';
import { CLIENT_COMMANDS } from './clients.ts';
import type { Command } from './command.ts';
import { CONNECTION_COMMANDS } from './connection.ts';
import { COUNTER_COMMANDS } from './counters.ts';
import { EXPIRY_COMMANDS } from './expiry.ts';
import { HASH_COMMANDS } from './hashes.ts';
import { INTROSPECTION_COMMANDS } from './introspection.ts';
import { KEY_COMMANDS } from './keys.ts';
import { LIST_MOVE_COMMANDS } from './list-moves.ts';
import { LIST_COMMANDS } from './lists.ts';
import { PUB_SUB_COMMANDS } from './pub-sub.ts';
import { SCAN_COMMANDS } from './scans.ts';
import { SERVER_COMMANDS } from './server.ts';
import { SET_COMMANDS } from './sets.ts';
import { SORTED_SET_COMBINATION_COMMANDS } from './sorted-set-combinations.ts';
import { SORTED_SET_POP_COMMANDS } from './sorted-set-pops.ts';
import { SORTED_SET_RANGE_COMMANDS } from './sorted-set-ranges.ts';
import { SORTED_SET_COMMANDS } from './sorted-sets.ts';
import { STRING_COMMANDS } from './strings.ts';
import { TRANSACTION_COMMANDS } from './transactions.ts';

/** Every command that the simulated Redis server supports, by lowercase name. */
export const COMMANDS: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...STRING_COMMANDS,
    ...COUNTER_COMMANDS,
    ...KEY_COMMANDS,
    ...EXPIRY_COMMANDS,
    ...BIT_COMMANDS,
    ...HASH_COMMANDS,
    ...LIST_COMMANDS,
    ...LIST_MOVE_COMMANDS,
    ...SET_COMMANDS,
    ...SORTED_SET_COMMANDS,
    ...SORTED_SET_RANGE_COMMANDS,
    ...SORTED_SET_POP_COMMANDS,
    ...SORTED_SET_COMBINATION_COMMANDS,
    ...SCAN_COMMANDS,
    ...PUB_SUB_COMMANDS,
    ...TRANSACTION_COMMANDS,
    ...CONNECTION_COMMANDS,
    ...CLIENT_COMMANDS,
    ...SERVER_COMMANDS,
    ...INTROSPECTION_COMMANDS,
  }),
);
