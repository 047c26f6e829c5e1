import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProgramLimits } from '../../../../../src/tester/services/native/program-plan.ts';
import { temporaryFolder } from '../../../../cli/application.ts';
import { runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

const PYTHON = 'python3 --version';

const EXCESSES: readonly (readonly [string, Partial<ProgramLimits>, string, string])[] = [
  [
    'memory',
    { memoryBytes: 2 ** 26 },
    'x = [bytearray(2 ** 20) for _ in range(400)]\nwhile True: pass',
    'more than 64 MiB of memory',
  ],
  ['output', { outputBytes: 2 ** 20 }, 'while True: print("x" * 999)', 'more than 1 MiB of output'],
  [
    'errors',
    { outputBytes: 2 ** 20 },
    'while True: sys.stderr.write("x" * 999)',
    'more than 1 MiB of output',
  ],
  ['time', { stepMs: 300 }, 'while True: pass', 'it went on for 0.3 seconds without waiting for input'],
];

for (const [name, limits, code, ended] of EXCESSES)
  traced(`a program that passes its limit of ${name} is ended`, PYTHON, (t) => {
    const errorFile = join(temporaryFolder(t), 'errors');
    const program = startTraced(['python3', '-c', `import sys\n${code}`], { limits, errorFile });
    t.is(runUntil(program, 0).ended, ended);
    t.deepEqual(program.run(1e9), { lines: [], wakeAt: undefined, ended });
    program.kill();
    program.kill();
  });

/** Each writes 2 MiB to standard error. The tracer intercepts only the first of these calls. */
const ERROR_WRITERS = {
  writev: 'for _ in range(32): os.writev(2, [bytes(2 ** 16)])',
  'pwrite and sleeps': 'os.pwrite(2, bytes(2 ** 21), 0)\ntime.sleep(9)',
  'redirected output and computes': 'os.dup2(2, 1)\nos.write(1, bytes(2 ** 21))\nwhile True: pass',
};

for (const [name, code] of Object.entries(ERROR_WRITERS))
  traced(`a program that passes its limit of errors by ${name} is ended`, PYTHON, (t) => {
    const errorFile = join(temporaryFolder(t), 'errors');
    const limits = { outputBytes: 2 ** 20, stepMs: 5000 };
    const program = startTraced(['python3', '-c', `import os, time\n${code}`], { limits, errorFile });
    t.is(runUntil(program, 0).ended, 'more than 1 MiB of output');
    program.kill();
  });

const ENDINGS = { exits: 'exit 0', 'is killed': 'kill $$', waits: 'read line' };

for (const [name, ending] of Object.entries(ENDINGS))
  traced(`a step that passes the limit of errors has no output if the program ${name}`, 'sh -c true', (t) => {
    const errorFile = join(temporaryFolder(t), 'errors');
    const script = `echo before; printf %2000s . >&2; echo after; ${ending}`;
    const program = startTraced(['sh', '-c', script], { limits: { outputBytes: 1000 }, errorFile });
    const { lines, ended } = runUntil(program, 0);
    program.kill();
    t.regex(ended ?? '', /MiB of output/);
    t.deepEqual(lines, []);
  });

traced('a program restarted with too many errors runs until it adds to them', 'sh -c true', (t) => {
  const errorFile = join(temporaryFolder(t), 'errors');
  writeFileSync(errorFile, Buffer.alloc(2 ** 21));
  const script = 'echo ready; read line; echo more >&2; read line';
  const program = startTraced(['sh', '-c', script], { limits: { outputBytes: 2 ** 20 }, errorFile });
  t.teardown(() => program.kill());
  t.like(runUntil(program, 0), { lines: ['ready'], ended: undefined });
  program.write('');
  t.is(runUntil(program, 1e9).ended, 'more than 1 MiB of output');
});

traced('a program that passes its own limit of file size gets SIGXFSZ', 'sh -c true', (t) => {
  const program = startTraced(['sh', '-c', 'ulimit -f 0; echo word >file'], { folder: temporaryFolder(t) });
  t.is(runUntil(program, 0).ended, 'signal 25, SIGXFSZ');
});

traced('a program that does not start says what to do', PYTHON, (t) => {
  const file = join(temporaryFolder(t), 'node.py');
  writeFileSync(file, 'print()');
  t.regex(startTraced(['no-such-program']).run(0).ended ?? '', /give its path/);
  t.regex(startTraced([file]).run(0).ended ?? '', /chmod \+x/);
});

traced('a program ends with its status, and its last lines arrive', PYTHON, (t) => {
  const errorFile = join(temporaryFolder(t), 'errors');
  const code = 'import sys; print("last"); sys.stderr.write("word"); sys.exit(3)';
  const program = startTraced(['python3', '-c', code], { errorFile });
  const { lines, ended } = runUntil(program, 0);
  t.deepEqual(lines, ['last']);
  t.is(ended, 'exit status 3');
  t.is(readFileSync(errorFile, 'utf8'), 'word');
});

traced('a program reaches neither the network nor processes of others', PYTHON, (t) => {
  const code = `
import os, socket
for act in (lambda: socket.socket(), lambda: socket.socket(socket.AF_UNIX).connect("/nowhere"), lambda: os.kill(${process.pid}, 0)):
    try: act(); print("done")
    except OSError as error: print(error.strerror)
`;
  const program = startTraced(['python3', '-c', code]);
  t.deepEqual(runUntil(program, 0).lines, [
    'Address family not supported by protocol',
    'Network is unreachable',
    'No such process',
  ]);
  program.kill();
});

traced('long lines pass through in both directions', 'cat --version', (t) => {
  const program = startTraced(['cat']);
  const lines = ['ü'.repeat(300_000), '', 'short'];
  for (const line of lines) program.write(line);
  t.deepEqual(runUntil(program, 0).lines, lines);
  program.kill();
});
