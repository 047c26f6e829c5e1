/** Parses a multi-register operation into its individual reads and writes, called accesses. */

import { canonicalJson, isList, type Json } from '../../../base/lib/json.ts';
import { isObject, isPresent } from '../../json-shapes.ts';
import type { ClientOperation } from '../../operation.ts';
import { createValueError, expectObject } from '../expect-value.ts';
import type { ModelOptions } from '../object-model.ts';

/** A read or write of one register. `value` is undefined for a read whose result is unknown. */
export interface Access {
  readonly kind: 'read' | 'write';
  readonly register: string;
  readonly value: Json | undefined;
}

/** Returns the result of `parseAccesses`, possibly from a cache. */
export type GetAccesses = (operation: ClientOperation) => readonly Access[];

/** Register values by name. A register without an entry holds `null`. */
export type Registers = ReadonlyMap<string, Json>;

/**
 * Returns the accesses of an operation, whose value is either an object (`{"x": 1}`) or an access list.
 * @throws HistoryError if the value has neither form
 */
export function parseAccesses(operation: ClientOperation): readonly Access[] {
  const { f: verb, input, output } = operation;
  const value = verb === 'write' ? input : output;
  // A transaction without a result still has the accesses that it requested.
  if (verb === 'txn' || isAccessList(value)) return parseListForm(operation, value ?? input);
  if (verb === 'read' && !isPresent(value)) return [];
  const kind = verb === 'read' ? 'read' : 'write';
  return Object.entries(expectObject(operation, value)).map(([register, value]) => ({
    kind,
    register,
    value,
  }));
}

function parseListForm(operation: ClientOperation, accessList: Json | undefined): readonly Access[] {
  if (!isAccessList(accessList))
    throw createValueError(operation, accessList, '[["read", "x", 1], ["write", "y", 2]]');
  return accessList.map(([verb, register, accessValue]) => {
    const kind = verb === 'read' || verb === 'r' ? 'read' : 'write';
    const isKnown = kind === 'write' || operation.outcome === 'ok';
    return { kind, register: formatRegisterName(register), value: isKnown ? accessValue : undefined };
  });
}

type AccessList = readonly (readonly [string, Json, Json])[];

/** Returns true if the value has the form `[["read", "x", 1], ["write", "y", 2]]`. */
export function isAccessList(value: Json | undefined): value is AccessList {
  return (
    value !== undefined &&
    isList(value) &&
    value.every((access) => isList(access) && access.length === 3 && isAccessVerb(access[0]))
  );
}

function isAccessVerb(verb: Json | undefined): boolean {
  return verb === 'read' || verb === 'write' || verb === 'r' || verb === 'w';
}

/** Returns a register name as a string. Names of other types are serialized as JSON. */
export function formatRegisterName(register: Json): string {
  return typeof register === 'string' ? register : canonicalJson(register);
}

/** Combines an access's register and value into one string, for use as a map key. */
export function toAccessKey({ register, value = null }: Access): string {
  return `${register} ${canonicalJson(value)}`;
}

/**
 * Returns the initial value of a register of the object `key`. The option `initial` is either one value for all
 * registers, or an object of values by name, in which case the others start as `null`.
 */
export function getInitialRegister(
  { initial = null, getInitial }: ModelOptions,
  key: string | undefined,
  register: string,
): Json {
  if (getInitial !== undefined) return getInitial(key, register);
  if (!isObject(initial)) return initial;
  return Object.hasOwn(initial, register) ? (initial[register] ?? null) : null;
}
