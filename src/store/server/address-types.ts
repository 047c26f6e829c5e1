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

const MAX_SCANNED_PORTS = 1_024;

/** Setting type for a port range such as `localhost:5001-5010`. It parses to one address per port. */
export const PORT_RANGE_TYPE = {
  allowed: `host:first-last, up to ${MAX_SCANNED_PORTS} ports`,
  schema: v.pipe(
    v.string(),
    v.regex(/^(\[[0-9a-f:]+\]|[^\s:/]+):\d{1,5}-\d{1,5}$/i),
    v.transform(expandPortRange),
    v.array(addressSchema),
    v.minLength(1),
    v.maxLength(MAX_SCANNED_PORTS),
  ),
};

/** Expands `host:first-last` to one `host:port` per port. The result is empty if `last` is below `first`. */
function expandPortRange(range: string): string[] {
  const colonIndex = range.lastIndexOf(':');
  const host = range.slice(0, colonIndex);
  const [firstPort = 0, lastPort = 0] = range
    .slice(colonIndex + 1)
    .split('-')
    .map(Number);
  // One port over the limit is enough for the schema to reject the range, without a huge array.
  const portCount = Math.min(lastPort - firstPort + 1, MAX_SCANNED_PORTS + 1);
  return Array.from({ length: Math.max(0, portCount) }, (_, index) => `${host}:${firstPort + index}`);
}
