import { canonicalText } from '../../lib/json.ts';
import type { ClientOperation } from '../operation.ts';
import { isObject } from './expect-value.ts';
import type { ObjectHistory, ObjectModel } from './object-model.ts';
import type { Access, GetAccesses, Registers } from './registers/accesses.ts';
import { formatAccess, isAccessList, parseAccesses } from './registers/accesses.ts';
import { guessInitialRegisters } from './registers/initial-registers.ts';
import { judgeEachRegister } from './registers/single-registers.ts';
import type { SearchedObject } from './search/search-objects.ts';
import { searchObjects } from './search/search-objects.ts';
import { judgeEach } from './verdicts.ts';

/**
 * Knossos's `multi-register`: operations that read and write several registers at once. The value is an object
 * (`{"x": 1, "y": 2}`) or, for `txn`, a list of accesses (`[["read", "x", 1], ["write", "y", 2]]`).
 *
 * A register starts with its value in the initial object. Without one, it starts with the value that the first reads
 * returned, or with `null`.
 */
export const multiRegister = {
  name: 'multi-register',
  claim: 'operations on several registers at once are linearizable',
  verbs: ['read', 'write', 'txn'],
  initial: 'an object',
  isLikely: (operations) => operations.every(usesSeveralRegisters) && haveDifferentRegisters(operations),
  judge(objects, options) {
    const accesses = new Map<ClientOperation, readonly Access[]>();
    for (const operation of objects.flat()) accesses.set(operation, parseAccesses(operation));
    const getAccesses: GetAccesses = (operation) => accesses.get(operation) ?? [];
    const givenRegisters = isObject(options.initial) ? Object.entries(options.initial) : [];
    const groupsByInitial = new Map<
      string,
      { readonly initialRegisters: Registers; readonly parts: ObjectHistory[] }
    >();
    for (const operations of objects) {
      const initialRegisters = new Map([
        ...guessInitialRegisters(operations, getAccesses),
        ...givenRegisters,
      ]);
      const single = judgeEachRegister(operations, getAccesses, initialRegisters, options);
      if (single.kind === 'broken') return single;
      const part = removeUnreadWrites(operations, getAccesses);
      const name = formatRegisters(initialRegisters);
      const group = groupsByInitial.get(name);
      if (group === undefined) groupsByInitial.set(name, { initialRegisters, parts: [part] });
      else group.parts.push(part);
    }
    const verdict = judgeEach(groupsByInitial.values(), ({ initialRegisters, parts }) =>
      searchObjects(parts, createRegisters(getAccesses, initialRegisters), options.budget),
    );
    const isGuessed = [...groupsByInitial.values()].some(
      ({ initialRegisters }) => initialRegisters.size > givenRegisters.length,
    );
    return isGuessed && verdict.kind === 'holds' ? { ...verdict, note: GUESSED_NOTE } : verdict;
  },
} as const satisfies ObjectModel;

/** Tells the user that the verdict rests on guessed initial values. */
export const GUESSED_NOTE =
  'registers are taken to begin with what the first reads found (--initial \'{"x": 0}\' names it)';

function formatRegisters(registers: Registers): string {
  return canonicalText(Object.fromEntries(registers));
}

function createRegisters(getAccesses: GetAccesses, initial: Registers): SearchedObject<Registers> {
  const listValues = (operation: ClientOperation, kind: Access['kind']): readonly string[] =>
    getAccesses(operation).flatMap(({ kind: accessKind, register, value }) =>
      accessKind === kind && value !== undefined ? [`${register} ${canonicalText(value)}`] : [],
    );
  return {
    initial,
    step(state, operation) {
      const registersAfter = new Map(state);
      for (const { kind, register, value } of getAccesses(operation)) {
        if (value === undefined) continue;
        if (kind === 'write') registersAfter.set(register, value);
        else if (canonicalText(registersAfter.get(register) ?? null) !== canonicalText(value))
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

/**
 * Leaves out writes with an unknown result whose values nobody read: the history is linearizable with them if
 * and only if it is without them.
 */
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

/** Whether the value of an operation has the format of several registers. */
function usesSeveralRegisters({ f, input, output }: ClientOperation): boolean {
  if (f === 'txn') {
    // `r` and `w` are used by tests of weaker isolation levels than this model checks.
    const accesses = output ?? input;
    return isAccessList(accesses) && accesses.every(([verb]) => verb.length > 1);
  }
  const value = f === 'write' ? input : output;
  return (
    value === undefined || value === null || isObject(value) || (isAccessList(value) && value.length > 0)
  );
}

/**
 * If all operations name the same registers, one register that holds an object is equivalent, and faster to
 * check.
 */
function haveDifferentRegisters(operations: readonly ClientOperation[]): boolean {
  const names = new Set<string>();
  for (const { f, input, output } of operations) {
    const value = f === 'write' ? input : output;
    if (f === 'txn' || isAccessList(value)) return true;
    if (isObject(value)) names.add(canonicalText(Object.keys(value).sort()));
  }
  return names.size > 1;
}
