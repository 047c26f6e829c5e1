/** `simulate-until-killed.ts MARK`: runs programs with threads and children, whose environment says MARK, for ever. */
import { writeSync } from 'node:fs';
import { startTraced } from './record-program.ts';

const mark = process.argv[2] ?? '';
for (let round = 0; ; round += 1) {
  const programs = [
    startTraced(['bash', '-c', 'while true; do (sleep 0.01; date) | cat; done'], { mark }),
    startTraced(['node', 'threads.cjs'], { mark, seed: round }),
  ];
  writeSync(1, 'running');
  for (let now = 0; now < 2e9; now += 1e7) for (const program of programs) program.run(now);
  for (const program of programs) program.kill();
}
