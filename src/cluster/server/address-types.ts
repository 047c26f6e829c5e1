import * as v from 'valibot';
import { splitAddress } from './address.ts';

const MAX_PORT = 65_535;
/** Matches `host:port`, with an IPv6 host in brackets. */
const addressSchema = v.pipe(
  v.string(),
  v.regex(/^(\[[0-9a-f:]+\]|[^\s:/]+):\d{1,5}$/i),
  v.check((text) => splitAddress(text).port <= MAX_PORT),
);

/** Setting type for one `host:port` address. */
export const ADDRESS_TYPE = { allowed: 'host:port', schema: addressSchema };

/** Setting type for several addresses, given as an array or a comma-separated string. */
export const ADDRESS_LIST_TYPE = {
  allowed: 'host:port, several with commas',
  schema: v.union([
    v.array(addressSchema),
    v.pipe(
      v.string(),
      v.transform((list) => list.split(',').map((address) => address.trim())),
      v.array(addressSchema),
    ),
  ]),
};
