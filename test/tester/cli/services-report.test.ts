import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import test, { type ExecutionContext } from 'ava';
import { listSteps } from '../../../src/tester/services/explain/traffic/steps.ts';
import type { ServicesRun } from '../../../src/tester/services/recording/services-run.ts';
import { temporaryFolder, testcases } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

/** Runs a command among some files, and reads the page that it writes. */
async function report(
  t: ExecutionContext,
  files: Readonly<Record<string, string>>,
  ...args: readonly string[]
) {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { status, stdout, stderr } = await follow(args, folder);
  const [, path] = /report +(\S+)/.exec(stdout) ?? [];
  if (path === undefined) throw new Error(stdout + stderr);
  const html = readFileSync(join(folder, path), 'utf8');
  const json = `${inflateRawSync(Buffer.from(/id="run">([^<]*)/.exec(html)?.[1] ?? '', 'base64'))}`;
  const run: ServicesRun = JSON.parse(json);
  return { status, run, json, summary: html.slice(html.indexOf('<article'), html.indexOf('</article>')) };
}

test('the report of a ticket that is sold twice has the requests that sold it, and the line', async (t) => {
  const file = join(testcases, 'services/an-await-between-check-and-sale-sells-a-ticket-twice.yaml');
  const { run, summary } = await report(t, {}, file, '--report');
  t.is(run.verdict, 'intended');
  t.regex(summary, /fails as intended.*POST \/buy \(buyer\d\).*failed: no ticket is sold twice/s);
  t.notRegex(summary, /\b(?:n\d|tick|claim)\b/);
  const excerpt = run.excerpts.find(({ source }) => source === run.traffic.failure?.source);
  t.regex(excerpt?.lines[excerpt.line - excerpt.firstLine] ?? '', /always\('no ticket is sold twice'/);
});

test('a printed line is no request, and a signal is a fault', async (t) => {
  const files = {
    'printer.js': `import { always } from 'orrery-sim';
      process.on('SIGTERM', () => {});
      console.log('asks printer1: GET /never-sent');
      setTimeout(() => always('fails on purpose', false), 200);`,
    'run.yaml':
      'services: { printer: { file: printer.js } }\nfaults: [{ at: 100, signal: printer1 }]\nend: 400',
  };
  const { traffic } = (await report(t, files, 'run.yaml', '--report')).run;
  t.deepEqual(traffic.lanes, []);
  t.is(traffic.failure?.at.tick, 200);
  t.deepEqual(
    listSteps(traffic).flatMap(({ kind, text }) => (kind === 'fault' ? [text] : [])),
    ['printer1 gets SIGTERM'],
  );
});

test('a run that an error ends has a report too, without passwords or packets', async (t) => {
  const files = {
    'app.js': `import { createServer } from 'node:http';
      createServer((request) => {
        console.log(request.headers, process.env.DB_URL, process.env.JWT_SECRET);
        const options = { password: 'hidden-1' };
        throw new Error('cannot log in to ' + process.env.DB_URL);
      }).listen(8080);`,
    'user.js': `const headers = { authorization: 'Bearer hidden-2' };
      setTimeout(() => fetch('http://app:8080/login', { method: 'POST', headers, body: '{"password":"hidden-3"}' }), 50);`,
    'app.env': 'JWT_SECRET=hidden-4',
    'run.yaml': `services:
      app: { file: app.js, envFile: app.env, env: { DB_URL: 'postgres://app:hidden-5@db/shop' } }
      user: { file: user.js }\nend: 400`,
  };
  for (const args of [
    ['run.yaml', '--report'],
    ['explain', 'run.yaml'],
  ]) {
    const { status, run, json, summary } = await report(t, files, ...args);
    t.not(status, 0);
    t.is(run.verdict, 'broken');
    t.regex(summary, /cannot log in to postgres:\/\/app:\*\*\*@db.*POST \/login/s);
    t.regex(json, /const options = \{ password: '\*\*\*' \}/);
    t.notRegex(json + summary, /hidden-|HTTP\/1\.1/);
  }
});
