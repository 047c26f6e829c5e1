import { getKindCode, NO_MESSAGE } from '../../explore/recorded/event-log.ts';
import { MESSAGE_FAMILIES } from '../../trace/message.ts';

/**
 * Message families group the message kinds by subsystem, for coloring and filtering; `members` is gossip. The
 * color of a family is the CSS property `--family-NAME`. `lost` is a pseudo-family for drawing dropped
 * packets.
 */
export const FAMILIES = ['members', 'operations', 'repair', 'ownership', 'lost'] as const;

export type Family = (typeof FAMILIES)[number];

/** The index of the gossip family in `FAMILIES`. */
export const GOSSIP = FAMILIES.indexOf('members');
const OPERATIONS = FAMILIES.indexOf('operations');

/** Maps a message code to its index in `FAMILIES`. */
const FAMILY_BY_CODE = new Uint8Array(NO_MESSAGE + 1);
// Bundles mostly carry operations. Messages of custom protocols (`guest`) are drawn as operations, too.
for (const kind of ['bundle', 'guest']) FAMILY_BY_CODE[getKindCode(kind)] = OPERATIONS;
for (const [family, kinds] of Object.entries(MESSAGE_FAMILIES))
  for (const kind of Object.keys(kinds))
    FAMILY_BY_CODE[getKindCode(kind)] = FAMILIES.indexOf(family as Family);

/** Returns the index in `FAMILIES` for a message code of the event log. */
export function familyOf(messageCode: number): number {
  return FAMILY_BY_CODE[messageCode] as number;
}
