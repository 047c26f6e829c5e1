import type * as v from 'valibot';
import { createHostSchemas } from './hosts.ts';
import { bandwidth, latency } from './network-fields.ts';
import * as scalars from './scalars.ts';
import type { FieldSchemas } from './schema-builders.ts';
import { choice, listOf, objectOf, optional, required, scalar, valueOrObject } from './schema-builders.ts';
import { objectWithOneOf, requireOne, withCheck } from './with-check.ts';

/** The `until` field of network faults. Most of them make it optional. */
export const linkUntil = required(
  scalars.tick,
  'end tick; by default the fault lasts until heal or the end of the run',
);

/**
 * Bundles everything that a fault definition needs to declare its fields in a scenario file.
 *
 * Faults receive this kit as a parameter instead of importing its parts, because every run loads the faults,
 * and loading valibot takes as long as an entire classic run.
 * @param hostCount the number of hosts in the file, against which host names are checked
 * @param hostNames the hosts' custom names, if they run services or Maelstrom programs
 */
export function createFieldKit(hostCount: number, hostNames?: readonly string[]) {
  const hosts = createHostSchemas(hostCount, hostNames);
  return {
    // Schemas of hosts, and of single values such as ticks and shares.
    ...hosts,
    ...scalars,
    /** The fields `from` and `to`, which select links. An omitted side means all hosts. */
    links: {
      from: optional(hosts.fixedHosts, 'senders; all hosts by default'),
      to: optional(hosts.fixedHosts, 'receivers; all hosts by default'),
    },
    until: linkUntil,
    bandwidth,
    latency,
    scalar,

    // Functions that combine schemas.
    choice,
    listOf,
    objectOf,
    objectWithOneOf,
    valueOrObject,

    // Functions that make a schema a required or an optional field, with a help text.
    required,
    optional,

    // Functions that add checks across fields.
    requireOne,
    withCheck,
  };
}

/** The parameter of a fault definition's `fields` function. */
export type FieldKit = ReturnType<typeof createFieldKit>;

/** The parsed values of the given field schemas, with defaults applied. */
export type FieldValues<Fields extends FieldSchemas> = v.InferOutput<v.StrictObjectSchema<Fields, undefined>>;
