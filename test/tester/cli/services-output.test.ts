import { statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { runApplication } from '../../cli/application.ts';
import { writeProject } from '../services/hosting/run-project.ts';

/** Writes a store that runs `code` for each request of the load, and answers its reads with a value that nobody wrote. */
function writeStore(t: ExecutionContext, code: string): string {
  const scenario = `services: { db: { file: db.js, port: 80 } }
workload: { operations: 20 }\nrecovery: 1000\nexpect: { register: linearizable }
responses: [{ to: put, body: x*, means: ok }, { to: read, body: x*, means: ok }]`;
  const store = `const value = 'x\\nFORGED', values = {};
    require('node:http').createServer(async (request, response) => {
      if (request.url.length === 3) { ${code}; return response.end(value); }
      if (request.method === 'PUT') values[request.url] = await require('node:stream/consumers').text(request);
      response.end(values[request.url]);
    }).listen(80);`;
  return dirname(writeProject(t, scenario, { 'db.js': store }));
}

test('a run whose log is larger than the heap is saved and explained', (t) => {
  const folder = writeStore(t, "for (let i = 0; i < 300; i++) console.log(i, 'appended '.repeat(1000))");
  const { status, stdout } = runApplication(['orrery.yaml'], folder, {
    NODE_OPTIONS: '--max-old-space-size=48',
  });
  t.is(status, 1);
  t.regex(stdout, /shrunk, and as a page/);
  t.true(statSync(join(folder, 'out/orrery/1/db1.log')).size > 60e6);
});

for (const command of ['run', 'replay', 'explain'])
  test(`in ${command}, a line break in a value starts no line`, (t) => {
    const { stdout } = runApplication([command, 'orrery.yaml'], writeStore(t, 'console.log(value)'));
    t.regex(stdout, /x.{1,2}FORGED/);
    t.notRegex(stdout, /^\s*FORGED/m);
  });

test('the further lines of an uncaught error are indented', (t) => {
  const file = writeProject(t, 'services: { app: { file: app.js } }\nend: 10', {
    'app.js': "throw new Error('x\\nFORGED')",
  });
  t.regex(runApplication([file], dirname(file)).stderr, /x\n {2}FORGED/);
});
