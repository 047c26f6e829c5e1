import { TESTER_EXTENSION } from '../../tester/scenario/extension.ts';
import { serveSimulator } from '../../web/simulator/serve-simulator.ts';

serveSimulator({
  extension: TESTER_EXTENSION,
});
