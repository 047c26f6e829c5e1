/** The list of all models: guesses which one a history belongs to, and checks the history against one. */
import { must } from '../../lib/assert.ts';
import { addToList } from '../collections.ts';
import { HistoryError } from '../history/history-error.ts';
import type { ClientOperation } from '../operation.ts';
import { listAppend } from '../transactions/list-append.ts';
import { rwRegister } from '../transactions/rw-register.ts';
import { undecided } from '../verdict.ts';
import { bank, overdraftBank } from './bank.ts';
import { counter } from './counter.ts';
import { isObject } from './expect-value.ts';
import { fifoQueue } from './fifo-queue.ts';
import { kv } from './kv.ts';
import { linearizableCounter } from './linearizable-counter.ts';
import { linearizableSet } from './linearizable-set.ts';
import { multiRegister } from './multi-register.ts';
import { mutex } from './mutex.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { ownerMutex, reentrantMutex } from './owner-mutex.ts';
import { casRegister, register } from './register.ts';
import { gSet, set, setFull } from './set.ts';
import { totalQueue } from './total-queue.ts';
import { unorderedQueue } from './unordered-queue.ts';

export type { ModelVerdict } from './object-model.ts';

/** Models are guessed in this order: the first that fits is taken. */
const models = [
  multiRegister,
  register,
  casRegister,
  kv,
  mutex,
  ownerMutex,
  reentrantMutex,
  counter,
  linearizableCounter,
  set,
  setFull,
  gSet,
  linearizableSet,
  totalQueue,
  fifoQueue,
  unorderedQueue,
  bank,
  overdraftBank,
  listAppend,
  rwRegister,
] as const satisfies readonly ObjectModel[];

export type ModelName = (typeof models)[number]['name'];

export const modelNames: readonly ModelName[] = models.map(({ name }) => name);

/** What a history that passes shows, as a clause: "no element that was added is lost". */
export function getModelClaim(model: ModelName): string {
  return findModel(model).claim;
}

/** `undefined` if no model knows all verbs or fits the values; `createNoModelError` gives the reason. */
export function guessModel(operations: readonly ClientOperation[]): ModelName | undefined {
  const verbs = new Set(operations.map(({ f }) => f));
  return models.find((model) => isLikely(model, verbs, operations))?.name;
}

/** The reason why no model was guessed, with the first operation that does not fit. */
export function createNoModelError(operations: readonly ClientOperation[]): HistoryError {
  const transaction = operations.find(({ f }) => /^txn|^list-append|^rw-register/.test(f));
  if (transaction !== undefined)
    return new HistoryError(
      transaction.line,
      `${transaction.f} with steps of another kind; expected appends and reads of lists, or writes and reads of registers, such as [["append", "x", 1], ["r", "y", null]]`,
    );
  const knownVerbs = new Set(models.flatMap(({ verbs }): readonly string[] => verbs));
  const unknownOperation = operations.find(({ f }) => !knownVerbs.has(f));
  const verbs = [...new Set(operations.map(({ f }) => f))].join(', ');
  return new HistoryError(
    (unknownOperation ?? operations[0])?.line ?? 1,
    // Each verb is known, but no model has all of them.
    unknownOperation === undefined
      ? `no model has ${verbs} together; name one of ${modelNames.join(', ')}`
      : `${JSON.stringify(unknownOperation.f)} is no operation of any model; expected one of ${[...knownVerbs].join(', ')}`,
  );
}

/**
 * Checks each key separately; a history without keys is about one object. The same history always gets the same
 * verdict: budgets count steps and memory, not time, and a search that exceeds them returns `undecided`.
 *
 * Throws `HistoryError` for a verb that the model does not know, and for a value of the wrong type.
 */
export function judgeModel(
  model: ModelName,
  operations: readonly ClientOperation[],
  options: ModelOptions = {},
): ModelVerdict {
  const objectModel: ObjectModel = findModel(model);
  const violation = findOptionProblem(objectModel, options);
  if (violation !== undefined) return undecided(`${model} ${violation}`);
  requireKnownVerbs(objectModel, operations);
  return objectModel.judge(groupByKey(operations), options);
}

function findModel(name: ModelName): ObjectModel {
  return must(
    models.find((model) => model.name === name),
    'model',
    name,
  );
}

function isLikely(
  model: ObjectModel,
  verbs: ReadonlySet<string>,
  operations: readonly ClientOperation[],
): boolean {
  return [...verbs].every((verb) => model.verbs.includes(verb)) && model.isLikely(operations);
}

function findOptionProblem(
  { initial, takesAbsent, takesIsolation }: ObjectModel,
  options: ModelOptions,
): string | undefined {
  if (options.isolation !== undefined && takesIsolation !== true) return 'has no isolation levels';
  if (options.absent !== undefined && takesAbsent !== true) return 'has no answer for nothing found';
  const givenValue = options.initial;
  if (givenValue === undefined) return undefined;
  if (initial === undefined) return 'takes no initial value';
  const isAccepted =
    initial === 'any value' ||
    (typeof givenValue === 'number' && initial.includes('number')) ||
    (isObject(givenValue) && initial.includes('object'));
  return isAccepted ? undefined : `cannot begin with ${JSON.stringify(givenValue)}; expected ${initial}`;
}

function requireKnownVerbs({ name, verbs }: ObjectModel, operations: readonly ClientOperation[]): void {
  const unknown = operations.find(({ f }) => !verbs.includes(f));
  if (unknown === undefined) return;
  throw new HistoryError(
    unknown.line,
    `${JSON.stringify(unknown.f)} is no operation of ${name}; expected one of ${verbs.join(', ')}`,
  );
}

function groupByKey(operations: readonly ClientOperation[]): readonly ObjectHistory[] {
  const objects = new Map<string | undefined, ClientOperation[]>();
  const isSorted = operations.every(({ call }, index) => call >= (operations[index - 1]?.call ?? 0));
  for (const operation of isSorted ? operations : [...operations].sort((a, b) => a.call - b.call)) {
    addToList(objects, operation.key, operation);
  }
  return [...objects.values()];
}
