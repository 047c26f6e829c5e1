/** What the tracer leaves out to save time must not show in a program. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { runProject } from '../../hosting/run-project.ts';
import { TINY_CACHE_YAML } from '../../tiny-cache.ts';
import { compile } from './record-program.ts';

const withClient = (command: string) =>
  `services: { redis: ${TINY_CACHE_YAML} }\nclients: { app: { command: ${command} } }`;

needs(TRACER, 'go', 'cc').test(
  'while C code waits, a goroutine is no later than on a real machine',
  async (t) => {
    const built = compile('sh', '-c', 'CGO_ENABLED=1 CC=cc go build -o "$OUT/app" c_wait.go');
    const { log } = await runProject(t, withClient('sh start.sh'), {
      'app.txt': readFileSync(join(built, 'app'), 'base64'),
      'start.sh': 'base64 -d app.txt >app && chmod +x app && exec ./app',
    });
    const microseconds = Number(/late by (\d+)/.exec(log.join())?.[1]);
    // On a real machine too, Go's monitor has to look twice, and sleeps for up to 10 ms each time.
    t.true(microseconds <= 20_000, log.join('\n'));
  },
);

needs(TRACER, 'python3').test('a socket blocks again when either call has cleared its flag', async (t) => {
  const { log } = await runProject(t, withClient('python3 app.py'), {
    'app.py': `
import fcntl, socket, struct
s = socket.create_connection(('redis', 6379))
for block in (lambda: s.setblocking(True), lambda: fcntl.fcntl(s, fcntl.F_SETFL, 0)):
    s.setblocking(False)
    s.send(b'*1\\r\\n$4\\r\\nPING\\r\\n')
    block()
    print(s.recv(99).decode().strip())
    s.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 1, 0))
    try: s.recv(99)
    except BlockingIOError: print('timeout')
`,
  });
  const printed = log.flatMap((line) => /^app1 prints (.*)/.exec(line)?.[1] ?? []);
  t.deepEqual(printed, ['+PONG', 'timeout', '+PONG', 'timeout']);
});
