import test from 'ava';
import { checkStates } from '../../../src/check/recovery/states.ts';
import { WORDING } from './made-up-run.ts';

/** Each host prints one of these texts, or fails if that is undefined. */
const judge = (...texts) =>
  checkStates(
    'db',
    texts.map((text, index) => ({
      event: { kind: 'noted', node: index + 1, tick: 1 },
      note: {
        kind: 'state',
        outcome: text === undefined ? 'failed' : 'printed',
        text: text ?? 'why',
        hash: text,
      },
    })),
    WORDING,
  ).verdict;

test('equal states pass only if the state of each host could be read', (t) => {
  t.deepEqual(
    [judge('a', 'a', 'a'), judge('a', 'a', undefined), judge('a', 'b', undefined)].map(({ kind }) => kind),
    ['holds', 'undecided', 'broken'],
  );
});
