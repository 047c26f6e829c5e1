import { join } from 'node:path';
import { listRequestsOfTests } from '../../../src/tester/cli/init/run-tests.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { TRACER } from '../tracer.ts';

needs(TRACER).test("a project's tests report their progress, and are stopped at the budget", (t) => {
  const text = 'services: {}\nclients: { tests: { command: sleep 100 } }';
  const lines: string[] = [];
  let seconds = 0;
  const progress = { getSeconds: () => seconds++, print: (line: string) => void lines.push(line) };
  t.throws(() => listRequestsOfTests(join(temporaryFolder(t), 'orrery.yaml'), text, progress), {
    message: /they take more than 60 s/,
  });
  t.regex(lines.join('\n'), /^ +1\d s, requests so far: 0\n +2\d s/);
});
