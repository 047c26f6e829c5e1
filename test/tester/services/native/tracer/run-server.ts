/** `run-server.ts TRACER INPUT_BYTES`: prints how a sleeping server ends in its first step. */
import { TracedProgram } from '../../../../../src/tester/services/native/traced-program.ts';
import { planServer } from './record-program.ts';

const [tracerPath = '', inputBytes] = process.argv.slice(2);
const server = new TracedProgram(tracerPath, planServer(['sleep', '1']));
const bytes = Buffer.alloc(Number(inputBytes));
process.stdout.write(
  server.run(0, [{ kind: 'data', connection: 1, number: 0, bytes }]).ended?.text ?? 'running',
);
server.kill();
