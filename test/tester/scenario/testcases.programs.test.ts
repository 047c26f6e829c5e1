import '../services/servers/installed.ts';
import { declareTestcases } from './declare-testcases.ts';

declareTestcases({ withPrograms: true });
