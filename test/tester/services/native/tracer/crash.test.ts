import { readFileSync } from 'node:fs';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { runUntil, startTraced } from './record-program.ts';

for (const signal of ['SIGSEGV', 'SIGABRT'])
  needs(TRACER).test(`a tracer that crashes with ${signal} names it, and the system call`, (t) => {
    // A program without a network sees the real /proc, and so its real id.
    const program = startTraced(['sh', '-c', 'cd -P /proc/self; echo $PWD; read line']);
    t.teardown(() => program.kill());
    const [folder] = runUntil(program, 0).lines;
    const tracerPid = Number(/^TracerPid:\s*([1-9]\d*)/m.exec(readFileSync(`${folder}/status`, 'utf8'))?.[1]);
    process.kill(tracerPid, signal);
    t.is(
      runUntil(program, 1e9).ended,
      `its tracer crashed with ${signal} (last system call: read); this is a bug in Orrery, so keep the scenario and the seed`,
    );
  });
