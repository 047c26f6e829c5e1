/** `run-server.js TRACER HOSTS_BYTES INPUT_BYTES`: prints how a sleeping server ends in its first step. */
import { TracedServer } from '../../../../src/systems/native/traced-server.ts';
import { planServer } from './record-program.ts';

const [tracerPath = '', hostsBytes, inputBytes] = process.argv.slice(2);
const plan = { ...planServer(['sleep', '1']), hostsFile: '#'.repeat(Number(hostsBytes)) };
const server = new TracedServer(tracerPath, plan);
const bytes = Buffer.alloc(Number(inputBytes));
process.stdout.write(server.run(0, [{ kind: 'data', connection: 1, number: 0, bytes }]).ended ?? 'running');
server.kill();
