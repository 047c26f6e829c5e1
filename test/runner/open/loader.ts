import { createLoader } from '../../../src/runner/open/load.ts';

/** Loads the store, own nodes and custom protocols, without any product. */
export const { loadTestcase, prepareTestcase } = createLoader();
