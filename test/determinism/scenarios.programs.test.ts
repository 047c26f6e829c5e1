import '../tester/services/servers/installed.ts';
import { declareScenarios } from './declare-scenarios.ts';

declareScenarios({ withPrograms: true });
