import test from 'ava';
import { checkTexts } from '../../mutants/check-texts.ts';
import { readEdits } from './guards.ts';

test('the text of each edit occurs in its file exactly once, and is changed', (t) => {
  checkTexts(t, readEdits());
});
