import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { IS_SOAK } from '../../../../soak.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { createFiles, describeFiles, runIn } from './run-command.ts';

const [TOTAL, BATCH] = IS_SOAK ? [10_000, 250] : [150, 150];
const script = readFileSync(
  join(repositoryRoot, 'test/tester/services/native/files/random-calls.py'),
  'utf8',
);
const faults = [
  { at: 4000, restart: 'app1' },
  { at: 8000, until: 8100, crash: 'app1' },
];

for (let first = 0; first < TOTAL; first += BATCH)
  tracedSerially(
    `${BATCH} random sequences of file calls from seed ${first} do the same as on Linux, across restarts`,
    '/usr/bin/python3 -c "from os import splice"',
    async (t) => {
      const formatCommand = (verb: string): string => `/usr/bin/python3 -S script ${verb} ${first} ${BATCH}`;
      const cwd = createFiles(t, { script });
      const expected = [0, 1, 2].flatMap(() =>
        `${execSync(formatCommand('run'), { cwd })}`.trim().split('\n'),
      );
      t.is(expected.length, 3 * BATCH);
      const folder = createFiles(t, { script });
      execSync(formatCommand('make'), { cwd: folder });
      const before = describeFiles(folder);
      const services = { app: { command: `sh -c '${formatCommand('run')}; sync; sleep 99'` } };
      const { lines } = await runIn(folder, { services, faults, end: 12_000 });
      const differences = expected.flatMap((line, at) => (line === lines[at] ? [] : [line, lines[at]]));
      t.deepEqual(differences, []);
      t.is(describeFiles(folder), before);
    },
  );
