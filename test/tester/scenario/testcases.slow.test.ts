import test from 'ava';
import { TESTER_EXTENSION } from '../../../src/tester/scenario/extension.ts';
import { isOfTester } from '../../determinism/declare-scenarios.ts';
import { checkShelf, SHELF } from '../../scenario/read-back.ts';
import { declareTestcases } from './declare-testcases.ts';

declareTestcases({ withPrograms: false });

test('every scenario of the shelf is right, and read back as it was written', (t) => {
  checkShelf(t, SHELF.filter(isOfTester), TESTER_EXTENSION);
});
