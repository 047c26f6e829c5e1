import { canonicalJson } from '../../lib/json.ts';
import type { ClientOperation } from '../operation.ts';
import { isObject } from './expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import type { Access, GetAccesses, Registers } from './registers/accesses.ts';
import { formatAccess, isAccessList, parseAccesses } from './registers/accesses.ts';
import { guessInitialRegisters } from './registers/initial-registers.ts';
import { judgeEachRegister } from './registers/single-registers.ts';
import type { SearchedObject } from './search/search-objects.ts';
import { searchObjects } from './search/search-objects.ts';
import { judgeEach } from './verdicts.ts';

/**
 * The `multi-register` model, as in Knossos: each operation atomically reads or writes several registers. Its
 * value is an object (`{"x": 1, "y": 2}`) or a list of accesses (`[["read", "x", 1], ["write", "y", 2]]`).
 *
 * A register's initial value comes from the `initial` option, or else is inferred from the first reads, or
 * else is `null`.
 */
export const multiRegister = {
  name: 'multi-register',
  claim: 'operations on several registers at once are linearizable',
  verbs: ['read', 'write', 'txn'],
  initial: 'an object',
  isDefaultFor: (operations) => operations.every(usesSeveralRegisters) && haveDifferentRegisters(operations),
  judge: judgeRegisters,
} as const satisfies ObjectModel;

/** Objects that start with the same register values, and can therefore share one search. */
interface SearchGroup {
  readonly initialRegisters: Registers;
  readonly parts: ObjectHistory[];
}

/** Checks each register separately, which is fast, and then searches for an order of the whole operations. */
function judgeRegisters(objects: readonly ObjectHistory[], options: ModelOptions): ModelVerdict {
  const accesses = new Map(objects.flat().map((operation) => [operation, parseAccesses(operation)]));
  const getAccesses: GetAccesses = (operation) => accesses.get(operation) ?? [];
  const givenRegisters = isObject(options.initial) ? Object.entries(options.initial) : [];
  const groups = new Map<string, SearchGroup>();
  for (const operations of objects) {
    // Given values come last, so that they override inferred ones.
    const initialRegisters = new Map([...guessInitialRegisters(operations, getAccesses), ...givenRegisters]);
    const perRegisterVerdict = judgeEachRegister(operations, getAccesses, initialRegisters, options);
    if (perRegisterVerdict.kind === 'broken') return perRegisterVerdict;
    const groupKey = formatRegisters(initialRegisters);
    const group = groups.get(groupKey) ?? { initialRegisters, parts: [] };
    group.parts.push(removeUnreadWrites(operations, getAccesses));
    groups.set(groupKey, group);
  }
  const verdict = judgeEach(groups.values(), ({ initialRegisters, parts }) =>
    searchObjects(parts, createRegisters(getAccesses, initialRegisters), options.budget),
  );
  const isGuessed = [...groups.values()].some(
    ({ initialRegisters }) => initialRegisters.size > givenRegisters.length,
  );
  return isGuessed && verdict.kind === 'holds' ? { ...verdict, note: GUESSED_NOTE } : verdict;
}

/** The note for a verdict that depends on inferred initial values. */
export const GUESSED_NOTE =
  'registers are taken to begin with what the first reads found (--initial \'{"x": 0}\' names it)';

function formatRegisters(registers: Registers): string {
  return canonicalJson(Object.fromEntries(registers));
}

/** Creates the sequential specification for the search. */
function createRegisters(getAccesses: GetAccesses, initial: Registers): SearchedObject<Registers> {
  const listValues = (operation: ClientOperation, kind: Access['kind']): readonly string[] =>
    getAccesses(operation).flatMap(({ kind: accessKind, register, value }) =>
      accessKind === kind && value !== undefined ? [`${register} ${canonicalJson(value)}`] : [],
    );
  return {
    initial,
    step(state, operation) {
      const registersAfter = new Map(state);
      for (const { kind, register, value } of getAccesses(operation)) {
        if (value === undefined) continue;
        if (kind === 'write') registersAfter.set(register, value);
        else if (canonicalJson(registersAfter.get(register) ?? null) !== canonicalJson(value))
          return undefined;
      }
      return registersAfter;
    },
    formatState: formatRegisters,
    isRead: (operation) => getAccesses(operation).every(({ kind }) => kind === 'read'),
    describeEffect: ({ f, input = null, output = null }) => [f, input, output],
    listRequired: (operation) => listValues(operation, 'read'),
    listProvided: (operation) => listValues(operation, 'write'),
  };
}

/** Drops operations with an unknown outcome whose writes were never read. This cannot change the verdict. */
function removeUnreadWrites(operations: ObjectHistory, getAccesses: GetAccesses): ObjectHistory {
  const readValues = new Set<string>();
  for (const operation of operations) {
    for (const access of getAccesses(operation))
      if (access.kind === 'read') readValues.add(formatAccess(access));
  }
  return operations.filter(
    (operation) =>
      operation.outcome !== 'unknown' ||
      getAccesses(operation).some(
        (access) => access.kind === 'write' && readValues.has(formatAccess(access)),
      ),
  );
}

/** Returns true if the operation's value has a multi-register format. */
function usesSeveralRegisters({ f, input, output }: ClientOperation): boolean {
  if (f === 'txn') {
    // The abbreviations `r` and `w` indicate an Elle test, which belongs to the `rw-register` model.
    const accesses = output ?? input;
    return isAccessList(accesses) && accesses.every(([verb]) => verb.length > 1);
  }
  const value = f === 'write' ? input : output;
  return (
    value === undefined || value === null || isObject(value) || (isAccessList(value) && value.length > 0)
  );
}

/**
 * Returns false if all values are objects with the same keys. The plain `register` model is then equivalent
 * and faster.
 */
function haveDifferentRegisters(operations: readonly ClientOperation[]): boolean {
  const keySets = new Set<string>();
  for (const { f, input, output } of operations) {
    const value = f === 'write' ? input : output;
    if (f === 'txn' || isAccessList(value)) return true;
    if (isObject(value)) keySets.add(canonicalJson(Object.keys(value).sort()));
  }
  return keySets.size > 1;
}
