import { join } from 'node:path';
import { compile, recordProgram, runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

traced('every way to wait takes virtual time', 'cc --version', (t) => {
  const folder = compile('sh', '-c', 'cc -O1 -o "$OUT/waits" waits.c -pthread');
  const record = recordProgram([join(folder, 'waits')]);
  t.deepEqual(
    record.map((line) => line.replace(/^\d+ /, '')),
    [
      'usleep 0 1500',
      'poll 0 200',
      'select 0 300',
      'epoll_wait 0 400',
      'pthread_cond_timedwait 110 2000',
      'read 1 300',
      'timerfd 8 250',
      'timerfd again 3 0',
      'sleep until SIGALRM 2 400',
      'spin 0 50',
      'exit status 0',
    ],
  );
});

traced('a day of virtual time passes without waiting for it', 'sleep 0', (t) => {
  const program = startTraced(['sleep', '86400']);
  t.teardown(() => program.kill());
  t.is(runUntil(program, 0, 86_401e9).ended, 'exit status 0');
});

traced('processes of a program are part of it', 'python3 --version', (t) => {
  const record = recordProgram(['python3', 'processes.py']);
  t.deepEqual(
    record.map((line) => line.replace(/^\d+ /, '')),
    [
      "output b'done\\n' 1.0",
      'queue [1, 2, 3] 1.3',
      'terminated -15 1.8',
      'pipe 300000 1.8',
      'timeout 3.8',
      'signal 9, SIGKILL',
    ],
  );
});
