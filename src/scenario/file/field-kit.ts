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

/** Numbers of acts, and names of faults for their removal. */
export const actNumber = integer(0, 2_000_000_000);
/** The field `until` of faults of links. */
export const linkUntil = described(tick, 'when it ends; by default at heal or at the end of the run');

/**
 * The schemas from which faults build their fields, for a file with `nodes` hosts, which may have `names`. Faults get
 * them as a parameter instead of importing them: every run loads the faults, and loading valibot takes as long as a
 * whole classic run.
 */
export function createFieldKit(nodes: number, names?: readonly string[]) {
  const hosts = hostSchemas(nodes, names);
  const links = {
    from: optional(hosts.fixedHosts, 'senders; all hosts by default'),
    to: optional(hosts.fixedHosts, 'receivers; all hosts by default'),
  };
  return {
    ...hosts,
    /** Two fields that choose links. A missing side means all hosts. */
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
/** The values of these fields, checked and complete. */
export type FieldValues<Fields extends FieldSchemas> = v.InferOutput<v.StrictObjectSchema<Fields, undefined>>;
