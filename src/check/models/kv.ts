import type { Json } from '../../lib/json.ts';
import { canonicalJson } from '../../lib/json.ts';
import type { ClientOperation } from '../operation.ts';
import { createValueError, expectInput } from './expect-value.ts';
import type { ObjectModel } from './object-model.ts';
import type { OperationRow } from './search/columns.ts';
import { collectVerbs, isPair, judgeLinearizable } from './search/judge-linearizable.ts';

/**
 * The `kv` model: a key-value store in which each key is linearizable. With `absent: ""` it matches the store
 * in Porcupine's tests, where a missing key reads as the empty string.
 */
export const kv = {
  name: 'kv',
  claim: 'every key of the store is linearizable',
  verbs: ['get', 'put', 'append', 'cas', 'delete', 'create', 'update'],
  takesAbsent: true,
  isDefaultFor: () => true,
  judge(objects, options) {
    const { absent } = options;
    const isAbsent = (value: Json | undefined): boolean =>
      value === undefined || (absent !== undefined && canonicalJson(value) === canonicalJson(absent));
    const checksPresence = objects.some((operations) =>
      ['delete', 'create', 'update'].some((verb) => collectVerbs(operations).has(verb)),
    );
    return judgeLinearizable(
      objects,
      'store',
      (operation) => toRow(operation, isAbsent, checksPresence),
      options,
    );
  },
} as const satisfies ObjectModel;

/**
 * Translates an operation for the linearizability checker.
 * @param isAbsent tells whether a value stands for a missing key
 * @param checksPresence true if the history has operations that depend on whether a key exists
 */
function toRow(
  operation: ClientOperation,
  isAbsent: (value: Json | undefined) => boolean,
  checksPresence: boolean,
): OperationRow {
  const { f } = operation;
  const toStored = (value: Json | undefined): Json | undefined => (isAbsent(value) ? undefined : value);
  if (f === 'get') return { verb: 'get', observed: toStored(operation.output) };
  if (f === 'delete') return { verb: 'delete' };
  if (f === 'cas') {
    if (!isPair(operation.input)) throw createValueError(operation, operation.input, '[from, to]');
    return { verb: 'cas', observed: toStored(operation.input[0]), written: toStored(operation.input[1]) };
  }
  const written = expectInput(operation);
  if (f === 'append') {
    if (typeof written !== 'string') throw createValueError(operation, written, 'a text');
    // Appending the value that means "missing" is treated as a no-op.
    return { verb: 'append', written, ...(isAbsent(written) ? { outcome: 'failed' } : {}) };
  }
  // The write would look like a missing key, and so change what `create`, `update` and `delete` may do.
  if (checksPresence && isAbsent(written))
    throw createValueError(operation, written, 'another value than the one that stands for a missing key');
  const verb = f === 'create' || f === 'update' ? f : 'put';
  return { verb, written: toStored(written) };
}
