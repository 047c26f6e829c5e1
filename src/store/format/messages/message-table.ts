import type { Variant } from '../../../base/codec/object.ts';
import type { VariantTable } from '../../../base/codec/table.ts';
import type { SingleMessage } from '../../node/message.ts';

/** The definition of each kind of message between nodes. */
export type MessageTable = VariantTable<SingleMessage> & {
  readonly [K in SingleMessage['kind']]: {
    /** For a kind that a node of 0.14.0 does not know: returns what such a node gets instead, if anything. */
    readonly downgrade?: (message: Variant<SingleMessage, K>) => SingleMessage | undefined;
  };
};
