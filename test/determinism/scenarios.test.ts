import { declareScenarios } from './declare-scenarios.ts';

declareScenarios({ withPrograms: false });
