/** Parses the reads and writes within an operation on several registers. */
import type { Json } from '../../../lib/json.ts';
import { canonicalText, isList } from '../../../lib/json.ts';
import type { ClientOperation } from '../../operation.ts';
import { badValue, expectObject } from '../expect-value.ts';

/** A read or write of one register within an operation. `undefined` stands for an unknown value. */
export interface Access {
  readonly kind: 'read' | 'write';
  readonly register: string;
  readonly value: Json | undefined;
}

export type GetAccesses = (operation: ClientOperation) => readonly Access[];

/** Values of registers by name. A register without an entry holds `null`. */
export type Registers = ReadonlyMap<string, Json>;

/** The result of an operation contains the values that it wrote and read. */
export function parseAccesses(operation: ClientOperation): readonly Access[] {
  const { f, input, output } = operation;
  const value = f === 'write' ? input : output;
  if (f !== 'txn' && !isAccessList(value)) {
    if (f === 'read' && (value === undefined || value === null)) return [];
    return Object.entries(expectObject(operation, value)).map(([register, accessValue]) => ({
      kind: f === 'read' ? 'read' : 'write',
      register,
      value: accessValue,
    }));
  }
  const listed = value ?? input;
  if (!isAccessList(listed)) throw badValue(operation, listed, '[["read", "x", 1], ["write", "y", 2]]');
  return listed.map(([verb, register, accessValue]) => {
    const kind = verb === 'read' || verb === 'r' ? 'read' : 'write';
    const isKnown = kind === 'write' || operation.outcome === 'ok';
    return { kind, register: formatRegisterName(register), value: isKnown ? accessValue : undefined };
  });
}

type AccessList = readonly (readonly [string, Json, Json])[];

/** Whether a value has the form `[["read", "x", 1], ["write", "y", 2]]`. */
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

/** The name of a register; for a number, its digits. */
export function formatRegisterName(register: Json): string {
  return typeof register === 'string' ? register : canonicalText(register);
}

/** A register with a value as one text, for sets and maps. */
export function formatAccess({ register, value = null }: Access): string {
  return `${register} ${canonicalText(value)}`;
}
