import { uint } from '../../../base/codec/basic.ts';
import { unionByIndex } from '../../../base/codec/object.ts';
import { formatByTable, type VariantTable } from '../../../base/codec/table.ts';
import { request } from '../../../sim/trace/fields/ids.ts';
import type { SingleMessage, ValueRequest } from '../../node/message.ts';
import { REQUEST_MESSAGES } from './requests.ts';
import { WATCH_AND_CACHE_MESSAGES } from './watch-and-cache.ts';

const READS = { ...REQUEST_MESSAGES, ...WATCH_AND_CACHE_MESSAGES };
const read = unionByIndex<ValueRequest>({
  fetch: READS.fetch.fields,
  prepare: READS.prepare.fields,
  borrow: READS.borrow.fields,
});

/** Wire codes, fields and trace texts for the messages of `ReadLimits`. */
export const READ_LIMIT_MESSAGES = {
  limited: {
    code: 61,
    fields: { request, maxCharacters: uint, read },
    format: ({ read, maxCharacters }) =>
      `${formatByTable<ValueRequest, 'kind', []>(READS, read)}, up to ${maxCharacters} characters`,
  },
  oversized: {
    code: 62,
    fields: { request, characters: uint },
    format: ({ request, characters }) => `the value has ${characters} characters (operation ${request})`,
  },
} satisfies Partial<VariantTable<SingleMessage>>;
