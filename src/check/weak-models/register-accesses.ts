/** The common form of the operations for the weaker models of registers. */
import { canonicalJson, type Json } from '../../base/lib/json.ts';
import { getOrAddNumber } from '../collections.ts';
import { expectCasPair, expectInput } from '../models/expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory } from '../models/object-model.ts';
import { judgeAsRegisters } from '../models/search/judge-as-registers.ts';
import type { ClientOperation } from '../operation.ts';

export const WEAK_MODEL_VERBS = ['read', 'write', 'cas', 'get', 'put', 'delete'] as const;

/** An operation that may have had an effect or has a result. Values are numbered across all keys. */
export interface RegisterAccess {
  readonly operation: ClientOperation;
  /** The number of the key, which is also the number of its initial value. */
  readonly key: number;
  /** The value that a read returned or a compare-and-set expected. */
  readonly observed: number | undefined;
  readonly written: number | undefined;
}

/** Returns the accesses to all keys in call order. A missing key holds `null`, and a delete writes it. */
export function listRegisterAccesses(
  histories: readonly ObjectHistory[],
  { initial = null, absent, getInitial }: ModelOptions,
): readonly RegisterAccess[] {
  const numbers = new Map<string, number>();
  const absentText = canonicalJson(absent ?? null);
  const accesses = histories.flatMap((operations, keyIndex) => {
    const toNumber = (value: Json): number => {
      const text = canonicalJson(value);
      return getOrAddNumber(numbers, `${keyIndex} ${text === absentText ? null : text}`);
    };
    const key = toNumber(getInitial === undefined ? initial : getInitial(operations[0]?.key));
    return operations.flatMap((operation): readonly RegisterAccess[] => {
      const [observed, written] = parseValues(operation).map((value) =>
        value === undefined ? undefined : toNumber(value),
      );
      const counts = operation.outcome === 'ok' || (operation.outcome === 'unknown' && written !== undefined);
      return counts ? [{ operation, key, observed, written }] : [];
    });
  });
  return accesses.sort((a, b) => a.operation.call - b.operation.call);
}

function parseValues(
  operation: ClientOperation,
): readonly [observed: Json | undefined, written: Json | undefined] {
  const { f, output = null } = operation;
  if (f === 'read' || f === 'get') return [output, undefined];
  if (f === 'cas') return expectCasPair(operation);
  return [undefined, f === 'delete' ? null : expectInput(operation)];
}

/** A short search: a linearizable history satisfies every weaker model, but another one may as well. */
const LINEARIZABLE_BUDGET = { steps: 2_000_000, words: 1 << 22 };

export function isLinearizable(accesses: readonly RegisterAccess[]): boolean {
  const accessByOperation = new Map(accesses.map((access) => [access.operation, access]));
  const toRow = (operation: ClientOperation) => {
    const { key, observed, written } = accessByOperation.get(operation) ?? {};
    const toValue = (value: number | undefined): Json | undefined => (value === key ? null : value);
    const verb = written === undefined ? 'read' : observed === undefined ? 'write' : 'cas';
    return { verb, observed: toValue(observed), written: toValue(written) } as const;
  };
  const options = { budget: LINEARIZABLE_BUDGET };
  const verdict: ModelVerdict = judgeAsRegisters([[...accessByOperation.keys()]], 'register', toRow, options);
  return verdict.kind === 'holds';
}
