import type * as v from 'valibot';
import { hostSchemas } from './hosts.ts';
import { bandwidth, latency } from './network-fields.ts';
import {
  boolean,
  clockRate,
  duration,
  durationOrZero,
  integer,
  key,
  LEVELS,
  oneOf,
  share,
  text,
  tick,
  trueOnly,
} from './scalars.ts';
import type { FieldSchemas } from './schema-builders.ts';
import { choice, listOf, objectOf, optional, required, scalar, valueOrObject } from './schema-builders.ts';
import { requireOne, withCheck } from './with-check.ts';

const MAX_ACT_NUMBER = 2_000_000_000;

/** The schema of an act number or a fault ID. */
export const actNumber = integer(0, MAX_ACT_NUMBER);
/** The `until` field of network faults. Most of them make it optional. */
export const linkUntil = required(
  tick,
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
  const { host, hostList, fixedHosts, anyHosts } = hostSchemas(hostCount, hostNames);
  return {
    // Schemas of hosts: one, a list, a choice that is known before the run, or any selector.
    host,
    hostList,
    fixedHosts,
    anyHosts,
    /** The fields `from` and `to`, which select links. An omitted side means all hosts. */
    links: {
      from: optional(fixedHosts, 'senders; all hosts by default'),
      to: optional(fixedHosts, 'receivers; all hosts by default'),
    },

    // Schemas of times, in ticks.
    tick,
    duration,
    durationOrZero,
    until: linkUntil,

    // Schemas of other values.
    actNumber,
    bandwidth,
    boolean,
    clockRate,
    consistencyLevel: oneOf(LEVELS),
    key,
    latency,
    /** A fraction from 0 to 1. */
    share,
    /** A flag that is either `true` or omitted. */
    trueOnly,

    // Functions that build the schema of a single value.
    integer,
    oneOf,
    scalar,
    text,

    // Functions that combine schemas.
    choice,
    listOf,
    objectOf,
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
