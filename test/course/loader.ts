import { COURSE_PARTS } from '../../src/course/solution-testcase.ts';
import { createLoader } from '../../src/runner/open/load.ts';

export const LOADER = createLoader(COURSE_PARTS);
