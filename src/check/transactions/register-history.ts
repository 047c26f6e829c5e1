/**
 * Indexes an `rw-register` history by version: which transaction wrote each value, which read it, and which
 * versions are known to follow it. Transactions are identified by their index in call order.
 */

import type { Json } from '../../base/lib/json.ts';
import { HistoryError } from '../history/history-error.ts';
import type { VersionedKey } from '../order/serial-order.ts';
import { hasKnownReads, isRead, type Transaction, toMapKey } from './transaction.ts';

/** One value of a register. Each value may be written to a register only once. */
export interface Version {
  readonly key: Json;
  readonly value: Json;
  /** The transaction that wrote the value. Undefined for the initial value. */
  readonly writer: number | undefined;
  /** False if the writing transaction overwrote this value itself. */
  isFinal: boolean;
  /** The committed transactions whose first access to the register read this value. */
  readonly readers: number[];
  /** The committed transactions that read this value after another one. */
  readonly laterReaders: number[];
  /** Versions known to come later, because their transaction read or wrote this version first. */
  readonly successors: Version[];
}

/** All versions of one register. */
export interface Register {
  readonly key: Json;
  readonly initial: Version;
  readonly versions: Map<string | number, Version>;
}

export type Registers = ReadonlyMap<string | number, Register>;

/**
 * Builds the index of all registers, keyed by `toMapKey`.
 * @param getInitial returns the initial value of a register
 * @throws HistoryError if a value is written twice, which would make reads ambiguous
 */
export function collectRegisters(
  transactions: readonly Transaction[],
  getInitial: (key: Json) => Json,
): Registers {
  const registers = new Map<string | number, Register>();
  for (const [transactionId, { operation, steps }] of transactions.entries())
    for (const [verb, key, value] of steps) {
      const keyId = toMapKey(key);
      const register = registers.getOrInsertComputed(keyId, () => newRegister(key, getInitial(key)));
      if (isRead([verb, key, value])) continue;
      if (register.versions.has(toMapKey(value)) || isInitialValue(register, value))
        throw new HistoryError(
          operation.line,
          `${JSON.stringify(value)} is written to ${JSON.stringify(key)} a second time; expected each value once, or --model multi-register`,
        );
      register.versions.set(toMapKey(value), newVersion(key, value, transactionId));
    }
  for (const [transactionId, transaction] of transactions.entries())
    recordAccesses(registers, transaction, transactionId);
  return registers;
}

/** Returns true if `value` equals the register's initial value, unless that is `null` (empty). */
function isInitialValue({ initial }: Register, value: Json): boolean {
  return initial.value !== null && toMapKey(initial.value) === toMapKey(value);
}

function newRegister(key: Json, initial: Json): Register {
  return { key, initial: newVersion(key, initial, undefined), versions: new Map() };
}

function newVersion(key: Json, value: Json, writer: number | undefined): Version {
  return { key, value, writer, isFinal: true, readers: [], laterReaders: [], successors: [] };
}

/** Returns the version with this value, or undefined if it was never written and is not the initial value. */
export function findVersion(registers: Registers, key: Json, value: Json): Version | undefined {
  const register = registers.get(toMapKey(key));
  if (register === undefined) return undefined;
  const { versions, initial } = register;
  return versions.get(toMapKey(value)) ?? (toMapKey(initial.value) === toMapKey(value) ? initial : undefined);
}

/** Fills in `readers`, `successors` and `isFinal` from the steps of one transaction. */
function recordAccesses(registers: Registers, transaction: Transaction, transactionId: number): void {
  // For each register, the version that this transaction read or wrote last.
  const latestVersions = new Map<string | number, Version>();
  for (const step of transaction.steps) {
    if (isRead(step) && !hasKnownReads(transaction)) continue;
    const [, key, value] = step;
    const version = findVersion(registers, key, value);
    // A value that nobody wrote. `findRegisterAnomalies` reports it.
    if (version === undefined) continue;
    const previousVersion = latestVersions.get(toMapKey(key));
    latestVersions.set(toMapKey(key), version);
    const isFirstAccess = previousVersion === undefined;
    if (isRead(step) && isFirstAccess) version.readers.push(transactionId);
    else if (isRead(step) && version !== previousVersion) version.laterReaders.push(transactionId);
    if (isRead(step) || isFirstAccess) continue;
    previousVersion.successors.push(version);
    if (previousVersion.writer === transactionId) previousVersion.isFinal = false;
  }
}

/** Returns the versions of each register that other transactions may have seen. */
export function listRegisterVersions(
  registers: Registers,
  transactions: readonly Transaction[],
): readonly VersionedKey[] {
  // A transaction with an unknown outcome counts as committed if any of its writes was read.
  const isCommitted = transactions.map(({ operation }) => operation.outcome === 'ok');
  for (const { versions } of registers.values())
    for (const { writer = 0, readers } of versions.values())
      if (readers.length > 0) isCommitted[writer] = true;
  return [...registers.values()].map(({ initial, versions }) => ({
    versions: [
      initial,
      ...[...versions.values()].filter(({ writer = 0, isFinal }) => isFinal && isCommitted[writer]),
    ],
    orderedCount: 1,
  }));
}
