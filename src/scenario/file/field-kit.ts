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
import { choice, described, listOf, objectOf, optional, scalar, valueOrObject } from './schema-builders.ts';
import { requireOne, withCheck } from './with-check.ts';

/** The schema of an act number or a fault ID. */
export const actNumber = integer(0, 2_000_000_000);
/** The schema of the `until` field of network faults. */
export const linkUntil = described(tick, 'when it ends; by default at heal or at the end of the run');

/**
 * Bundles the schemas and schema builders from which fault definitions build their fields, for a file with
 * `nodes` hosts. Faults receive this kit as a parameter instead of importing it, because every run loads the
 * faults, and loading valibot takes as long as an entire classic run.
 */
export function createFieldKit(nodes: number, hostNames?: readonly string[]) {
  const hosts = hostSchemas(nodes, hostNames);
  const links = {
    from: optional(hosts.fixedHosts, 'senders; all hosts by default'),
    to: optional(hosts.fixedHosts, 'receivers; all hosts by default'),
  };
  return {
    ...hosts,
    /** The fields `from` and `to`, which select links. An omitted side means all hosts. */
    links,
    listOf,
    level: oneOf(LEVELS),
    actNumber,
    scalar,
    bandwidth,
    withCheck,
    choice,
    boolean,
    objectOf,
    key,
    latency,
    requireOne,
    optional,
    durationOrZero,
    valueOrObject,
    clockRate,
    described,
    share,
    duration,
    text,
    tick,
    until: linkUntil,
    integer,
    oneOf,
    trueOnly,
  };
}

export type FieldKit = ReturnType<typeof createFieldKit>;
/** The parsed values of the given field schemas, with defaults applied. */
export type FieldValues<Fields extends FieldSchemas> = v.InferOutput<v.StrictObjectSchema<Fields, undefined>>;
