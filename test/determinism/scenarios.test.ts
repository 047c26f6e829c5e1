import { createLoader } from '../../src/runner/open/load.ts';
import { declareScenarios, isOfTester, SCENARIOS } from './declare-scenarios.ts';

declareScenarios(
  SCENARIOS.filter((file) => !isOfTester(file)),
  createLoader(),
);
