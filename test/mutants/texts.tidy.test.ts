import test from 'ava';
import { checkTexts } from './check-texts.ts';
import { MUTANTS } from './subjects.ts';

test('the text of each mutant occurs in its file exactly once, and is changed', (t) => {
  checkTexts(t, MUTANTS);
});
