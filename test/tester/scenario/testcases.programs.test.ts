import '../services/servers/installed.ts';
import { declareScenarios } from '../../determinism/declare-scenarios.ts';

declareScenarios({ withPrograms: true });
