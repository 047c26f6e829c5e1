/**
 * Collects the versions of each register from transactions: who wrote each, who read it, and which certainly follow
 * it.
 */
import type { Json } from '../../lib/json.ts';
import { HistoryError } from '../history/history-error.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** A value of a register. No two writes of a register may have the same value. */
export interface Version {
  readonly key: Json;
  readonly value: Json;
  /** The transaction that wrote it; `undefined` for the initial value. */
  readonly writer: number | undefined;
  /** Whether it is the last write of its transaction to this register. */
  isFinal: boolean;
  /** Committed transactions that read it before they wrote the register themselves. */
  readonly readers: number[];
  /**
   * Versions that are certainly later: written by transactions that had read this one, or by the same
   * transaction afterwards.
   */
  readonly next: Version[];
}

/** All versions of one register. */
export interface Register {
  readonly key: Json;
  readonly initial: Version;
  readonly versions: Map<string | number, Version>;
}

export type Registers = ReadonlyMap<string | number, Register>;

/**
 * @param getInitial the initial value of a register
 * @throws HistoryError if a value is written twice, since it would be unknown which write was read
 */
export function collectRegisters(
  transactions: readonly Transaction[],
  getInitial: (key: Json) => Json,
): Registers {
  const registers = new Map<string | number, Register>();
  for (const [number, { operation, steps }] of transactions.entries())
    for (const [verb, key, value] of steps) {
      const name = valueId(key);
      const register = registers.get(name) ?? newRegister(key, getInitial(key));
      registers.set(name, register);
      if (isRead([verb, key, value])) continue;
      if (register.versions.has(valueId(value)) || isInitialValue(register, value))
        throw new HistoryError(
          operation.line,
          `${JSON.stringify(value)} is written to ${JSON.stringify(key)} a second time; expected each value once, or --model multi-register`,
        );
      register.versions.set(valueId(value), newVersion(key, value, number));
    }
  for (const [number, transaction] of transactions.entries()) orderVersions(registers, transaction, number);
  return registers;
}

/** `null` stands for an empty register, so it cannot be written. */
function isInitialValue({ initial }: Register, value: Json): boolean {
  return initial.value !== null && valueId(initial.value) === valueId(value);
}

function newRegister(key: Json, initial: Json): Register {
  return { key, initial: newVersion(key, initial, undefined), versions: new Map() };
}

function newVersion(key: Json, value: Json, writer: number | undefined): Version {
  return { key, value, writer, isFinal: true, readers: [], next: [] };
}

/** The version with this value; `undefined` if nobody wrote it. */
export function findVersion(registers: Registers, key: Json, value: Json): Version | undefined {
  const register = registers.get(valueId(key));
  const idOfValue = valueId(value);
  const writtenVersion = register?.versions.get(idOfValue);
  return (
    writtenVersion ??
    (register !== undefined && valueId(register.initial.value) === idOfValue ? register.initial : undefined)
  );
}

/** Links versions that certainly follow each other: a transaction writes after its reads, and in its own order. */
function orderVersions(registers: Registers, transaction: Transaction, number: number): void {
  const latestVersions = new Map<string | number, Version>();
  for (const step of transaction.steps) {
    const [, key, value] = step;
    const previousVersion = latestVersions.get(valueId(key));
    const isReading = isRead(step);
    if (isReading && !hasKnownReads(transaction)) continue;
    const version = findVersion(registers, key, value);
    if (version === undefined) continue;
    latestVersions.set(valueId(key), version);
    if (isReading) {
      if (previousVersion === undefined) version.readers.push(number);
      continue;
    }
    if (previousVersion === undefined) continue;
    previousVersion.next.push(version);
    if (previousVersion.writer === number) previousVersion.isFinal = false;
  }
}
