import { buildLossy } from '../../../src/store/classic/conf/lossy.ts';
import { parseClassic } from '../../../src/store/classic/conf/testcase.ts';
import { ratio } from '../../base/lib/make-ratio.ts';
import type { Hunt } from './hunt-plan.ts';

const CRUD_TESTS = ['CREATE', 'READ', 'UPDATE', 'DELETE'];

/** The four key-value testcases in turn, with `--loss 0.1`. */
export const CRUD_UNDER_LOSS: Hunt = {
  name: 'crud under loss',
  build(seed) {
    const text = `MAX_NNB: 10\nCRUD_TEST: ${CRUD_TESTS[seed % CRUD_TESTS.length]}`;
    return buildLossy(parseClassic(text, 'crud.conf'), ratio(1, 10), seed);
  },
};
