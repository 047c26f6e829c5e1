import type { TestParts } from '../../api/test-parts.ts';
import { namesOnly, withReruns } from '../scenario/expand/services.ts';
import { exploreTest } from './explore-test.ts';
import { createSimulatedFetch } from './simulated-fetch.ts';

export const TESTER_TEST_PARTS: TestParts = {
  createFetch: createSimulatedFetch,
  allowRerun: (host, numbers, hosts) =>
    numbers.length > 0 && namesOnly(numbers, host, hosts) ? withReruns(host) : host,
  explore: exploreTest,
};
