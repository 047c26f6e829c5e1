/** Which function of an adapter does an operation or a call of a workload, and what its result means. */

import { missing } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import { UNAVAILABLE } from '../../base/model/operation.ts';
import type { CallOutcome } from '../../sim/clients/atomic-clients.ts';
import type { AdapterCall } from '../../sim/kernel/program.ts';
import type { CallBody } from '../../sim/scenario/maelstrom/call-workload.ts';
import type { Answer, ClientRequest } from '../../sim/scenario/protocol.ts';
import {
  getLeaseTicks,
  INITIAL_BALANCE,
  listSharedKeys,
  type WorkloadPlan,
} from '../../sim/scenario/workload.ts';

type Step = readonly [kind: string, key: string, value: Json];
type Reject = (allowed: string) => never;

/** Why each conditional write has no effect. */
const REFUSALS = { cas: 'mismatch', create: 'exists', update: 'not-found', delete: 'not-found' } as const;

export const LEADS_CALL: AdapterCall<boolean> = {
  name: 'leads',
  fields: {},
  toOutcome: (result, reject) =>
    typeof result === 'boolean' ? result : reject('true if the host leads, and false if not'),
  ifThrown: false,
  ifMissing: false,
};

export function fromOperation(operation: ClientRequest): AdapterCall<Answer> {
  const { kind, ...fields } = operation;
  const toOutcome = (result: unknown, reject: Reject): Answer => {
    if (kind === 'read') {
      const value = toText(result, reject);
      return value === null ? { kind: 'failed', reason: 'not-found' } : { kind: 'ok', value };
    }
    if (kind !== 'put' && typeof result !== 'boolean')
      reject('true if it has changed the key, and false if not');
    if (result === false) return kind === 'put' ? UNAVAILABLE : { kind: 'failed', reason: REFUSALS[kind] };
    return { kind: 'ok', value: 'value' in operation ? operation.value : null };
  };
  return {
    name: kind,
    fields,
    toOutcome,
    ifThrown: kind === 'read' ? UNAVAILABLE : { kind: 'unknown', reason: 'timeout' },
  };
}

/** `false` always means that the call has had no effect. */
export function fromCall(body: CallBody, plan: WorkloadPlan): AdapterCall<CallOutcome> {
  const [name, fields, toReply] = chooseFunction(body, plan);
  return {
    name,
    fields,
    toOutcome: (result, reject) => (result === false ? 'failed' : toReply(result, reject)),
    ifThrown: 'unknown',
  };
}

type ChosenFunction = readonly [string, AdapterCall<never>['fields'], AdapterCall<CallOutcome>['toOutcome']];

const requireTrue = (result: unknown, reject: Reject): CallOutcome =>
  result === true ? {} : reject('true if it has taken effect, and false if not');

function chooseFunction(body: CallBody, plan: WorkloadPlan): ChosenFunction {
  const { type, lock, key = lock ?? SET_KEY, token, amount } = body;
  const accounts = (body['accounts'] ?? listSharedKeys(plan)) as readonly string[];
  const ttl = getLeaseTicks(plan);
  const toBalances = (result: unknown, reject: Reject): readonly number[] =>
    (Array.isArray(result) && result.length === accounts.length
      ? toNumbers(result.map((balance) => balance ?? INITIAL_BALANCE))
      : undefined) ?? reject('a list with the balance of each key, or null for a new account');
  switch (type === 'read' ? `read ${plan.kind}` : type) {
    case 'txn': {
      const steps = body['txn'] as readonly Step[];
      // The adapter may fill in the steps that it gets.
      return [
        'txn',
        { steps: steps.map((step) => [...step]) },
        (result, reject) => ({ txn: toSteps(steps, result, reject) }),
      ];
    }
    case 'transfer':
      return [
        'transfer',
        { from: accounts[0], to: accounts.at(-1), amount, initial: INITIAL_BALANCE },
        requireTrue,
      ];
    case 'balances':
      return [
        'balances',
        { keys: [...accounts] },
        (result, reject) => ({ balances: toBalances(result, reject) }),
      ];
    case 'read bank':
      return [
        'balances',
        { keys: [...accounts] },
        (result, reject) => ({
          value: Object.fromEntries(
            toBalances(result, reject).map((balance, index) => [accounts[index], balance]),
          ),
        }),
      ];
    case 'add':
      return ['add', { key, value: body['element'] }, () => ({})];
    case 'read set':
      return [
        'members',
        { key },
        (result, reject) => ({ value: toNumbers(result) ?? reject('a list of the elements') }),
      ];
    case 'enqueue':
      return ['enqueue', { key, value: body['value'] }, () => ({})];
    case 'dequeue':
      return [
        'dequeue',
        { key },
        (result = null, reject) => ({
          value:
            result === null
              ? null
              : (toNumber(result) ?? reject('the element, or null if the queue is empty')),
        }),
      ];
    case 'acquire':
      return [
        'acquire',
        { key, ttl },
        (result, reject) => ({ token: toNumber(result) ?? reject('the token as an integer, or false') }),
      ];
    case 'renew':
      return ['renew', { key, token, ttl }, requireTrue];
    case 'release':
      return ['release', { key, token }, requireTrue];
    case 'write':
      return ['write', { key, token, value: `${token}` }, requireTrue];
    case 'read locks':
      return ['read', { key }, (result, reject) => ({ value: toText(result, reject) })];
    default:
      return missing('the function of an adapter for', type);
  }
}

/** The workload `set` has a single set. */
const SET_KEY = 'k0';

function toSteps(asked: readonly Step[], result: unknown, reject: Reject): readonly Step[] {
  const refuse = (): never =>
    reject('the same steps with a list in each read, or false if the transaction has aborted');
  if (!Array.isArray(result) || result.length !== asked.length) return refuse();
  return asked.map((step, index) => {
    const [kind, key, list] = Array.isArray(result[index]) ? result[index] : [];
    if (kind !== step[0] || key !== step[1]) return refuse();
    return kind === 'r' ? ['r', key, toNumbers(list ?? []) ?? refuse()] : step;
  });
}

function toText(result: unknown, reject: Reject): string | null {
  if (result === null || result === undefined) return null;
  return typeof result === 'string' || typeof result === 'number'
    ? `${result}`
    : reject('the value as a string, or null');
}

/** Many clients return integers as text. */
function toNumber(value: unknown): number | undefined {
  const isDigits = typeof value === 'bigint' || (typeof value === 'string' && /^-?\d+$/.test(value));
  const number = isDigits ? Number(value) : value;
  return typeof number === 'number' && Number.isSafeInteger(number) ? number : undefined;
}

function toNumbers(list: unknown): readonly number[] | undefined {
  const numbers = Array.isArray(list) ? list.map(toNumber) : undefined;
  return numbers?.every((number) => number !== undefined) ? numbers : undefined;
}
