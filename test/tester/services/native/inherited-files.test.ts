import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { application, temporaryFolder } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';

needs(TRACER).test("an inherited file with the number of a tracer's pipe is left alone", (t) => {
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, 'a.yaml'), 'services: { a: { command: echo hello } }\nend: 10');
  writeFileSync(join(cwd, 'data'), 'precious');
  const fd = openSync(join(cwd, 'data'), 'r');
  t.teardown(() => closeSync(fd));
  const stdio = ['ignore', 'pipe', 'pipe', ...new Array(97).fill('ignore'), fd, fd];
  // The descriptors are there only for a moment, so one start could miss them.
  for (let count = 0; count < 6; count += 1) {
    const { stdout, stderr } = spawnSync(application, ['a.yaml'], { cwd, stdio, encoding: 'utf8' });
    t.regex(stdout, /digest/, stderr);
    t.is(readFileSync(join(cwd, 'data'), 'utf8'), 'precious');
  }
});
