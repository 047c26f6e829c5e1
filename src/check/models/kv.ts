import { canonicalJson, type Json } from '../../base/lib/json.ts';
import type { ClientOperation } from '../operation.ts';
import { createValueError, expectCasPair, expectInput } from './expect-value.ts';
import type { ObjectModel } from './object-model.ts';
import type { OperationRow } from './search/columns.ts';
import { judgeAsRegisters } from './search/judge-as-registers.ts';

/**
 * The `kv` model: a key-value store in which each key is linearizable. With `absent: ""` it matches the store
 * in Porcupine's tests, where a missing key reads as the empty string.
 */
export const kv = {
  name: 'kv',
  claim: 'every key of the store is linearizable',
  verbs: ['get', 'put', 'append', 'cas', 'delete', 'create', 'update'],
  supportsAbsentOption: true,
  autoDetect: 'by-verbs',
  judge(histories, options) {
    const { absent } = options;
    const isAbsent = (value: Json | undefined): boolean =>
      value === undefined || (absent !== undefined && canonicalJson(value) === canonicalJson(absent));
    const dependsOnExistence = histories
      .flat()
      .some(({ f }) => f === 'delete' || f === 'create' || f === 'update');
    const translate = (operation: ClientOperation) => toRow(operation, isAbsent, dependsOnExistence);
    return judgeAsRegisters(histories, 'store', translate, options);
  },
} as const satisfies ObjectModel;

/**
 * Translates an operation for the linearizability checker.
 * @param isAbsent tells whether a value stands for a missing key
 * @param dependsOnExistence true if the history has a `delete`, `create` or `update`
 */
function toRow(
  operation: ClientOperation,
  isAbsent: (value: Json | undefined) => boolean,
  dependsOnExistence: boolean,
): OperationRow {
  const { f } = operation;
  const toStored = (value: Json | undefined): Json | undefined => (isAbsent(value) ? undefined : value);
  if (f === 'get') return { verb: 'get', observed: toStored(operation.output) };
  if (f === 'delete') return { verb: 'delete' };
  if (f === 'cas') {
    const [from, to] = expectCasPair(operation);
    return { verb: 'cas', observed: toStored(from), written: toStored(to) };
  }
  const written = expectInput(operation);
  if (f === 'append') {
    if (typeof written !== 'string') throw createValueError(operation, written, 'a text');
    // Appending the value that means "missing" is a no-op. The checker ignores failed operations.
    return { verb: 'append', written, ...(isAbsent(written) ? { outcome: 'failed' } : {}) };
  }
  // The write would look like a missing key, and so change what `create`, `update` and `delete` may do.
  if (dependsOnExistence && isAbsent(written))
    throw createValueError(operation, written, 'a value other than the one that means a missing key');
  const verb = f === 'create' || f === 'update' ? f : 'put';
  return { verb, written: toStored(written) };
}
