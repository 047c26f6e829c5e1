import { must } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import type { Script } from '../../base/lib/script.ts';
import { readElements, toTexts } from '../../base/model/key-effect.ts';
import { type Reject, toNumbers } from './adapter-function.ts';
import { drawKeys, isReadTurn, nameNewKey } from './draws.ts';
import { parse, readEach, toFailure, transact } from './transactions.ts';
import type { AtomicWorkload, CallOutcome, Turn } from './workload.ts';

type Step = readonly [kind: string, key: string, value: Json];

const MAX_KEYS_PER_TRANSACTION = 3;
/** Clients move on to new keys after this many turns for each key, so that lists stay short. */
const TURNS_PER_LIST = 32;

export const listAppend: AtomicWorkload = {
  summary: 'transactions on lists',
  checker: 'txn-list-append',
  runsOnStore: true,
  play: appendToLists,
  read: (turn, key) => changeLists(turn, [key], []),
  write: (turn) => changeLists(turn, [], [nameNewKey(turn)]),
  listEffects: (request, reply) =>
    ((reply ?? request)['txn'] as readonly Step[]).map(([kind, key, value]) =>
      kind === 'r' ? readElements(key, toTexts(value)) : { kind: 'add', key, value: `${value}` },
    ),
};

/** Reads some lists and appends to others. An append reads its list first, and checks that it is unchanged. */
function appendToLists(turn: Turn): Script<unknown> {
  const generation = Math.floor(turn.number / (TURNS_PER_LIST * turn.plan.keys));
  const keys = drawKeys(turn, 1 + turn.dice.below(MAX_KEYS_PER_TRANSACTION)).map(
    (key) => `${key}.${generation}`,
  );
  const reads = keys.filter(() => isReadTurn(turn));
  const appended = keys.filter((key) => !reads.includes(key));
  return changeLists(turn, reads, appended);
}

function changeLists(turn: Turn, reads: readonly string[], appended: readonly string[]): Script<CallOutcome> {
  const appends = appended.map((key): Step => ['append', key, turn.number]);
  function* run(): Script<CallOutcome> {
    const lists = yield* readEach(turn, appended);
    if (lists === undefined) return 'failed';
    const result = yield* transact(turn, {
      checks: appended.map((key, index) => ({ key, rev: lists[index]?.rev ?? null })),
      reads,
      writes: appended.map((key, index) => ({
        key,
        value: JSON.stringify([...parse<number[]>(lists[index], []), turn.number]),
      })),
    });
    if (result.kind !== 'committed') return toFailure(result);
    // The reply to a repeated transaction has no reads, and a result must have all steps.
    if (result.reads === undefined && reads.length > 0) return 'unknown';
    const found = (result.reads ?? []).map(
      (list, index): Json => ['r', must(reads[index], 'key'), parse(list, [])],
    );
    const before = appended.map((key, index): Json => ['r', key, parse(lists[index], [])]);
    return { txn: [...found, ...before, ...appends] };
  }
  const txn = [...[...reads, ...appended].map((key): Step => ['r', key, null]), ...appends];
  // The adapter may fill in the steps that it gets.
  const fields = { steps: txn.map((step) => [...step]) };
  const toOutcome = (result: unknown, reject: Reject): CallOutcome => ({ txn: toSteps(txn, result, reject) });
  return turn.call({ type: 'txn', txn }, { name: 'txn', fields, toOutcome }, run());
}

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
