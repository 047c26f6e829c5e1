import type { Script } from '../../base/lib/script.ts';
import { readElements, toTexts } from '../../base/model/key-effect.ts';
import { type Reject, toNumbers } from './adapter-function.ts';
import { isReadTurn } from './draws.ts';
import type { AtomicWorkload, CallOutcome, Turn } from './workload.ts';

/** There is a single set. */
const KEY = 'k0';

export const set: AtomicWorkload = {
  summary: 'elements are added and listed',
  checker: 'set',
  findsLosses: true,
  play: (turn) => (isReadTurn(turn) ? readMembers(turn) : addElement(turn)),
  read: readMembers,
  write: addElement,
  listEffects: ({ type, element }, reply) =>
    type === 'add'
      ? [{ kind: 'add', key: KEY, value: `${element}` }]
      : [readElements(KEY, toTexts(reply?.['value']).toSorted())],
};

function addElement(turn: Turn): Script<CallOutcome> {
  const fields = { key: KEY, value: turn.number };
  return turn.call({ type: 'add', element: turn.number }, { name: 'add', fields, toOutcome: () => ({}) });
}

function readMembers(turn: Turn): Script<CallOutcome> {
  const toOutcome = (result: unknown, reject: Reject): CallOutcome => ({
    value: toNumbers(result) ?? reject('a list of the elements'),
  });
  return turn.call({ type: 'read' }, { name: 'members', fields: { key: KEY }, toOutcome });
}
