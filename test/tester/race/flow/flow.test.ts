import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runApplication } from '../../../cli/application.ts';
import { writeProject } from '../../../cli/project.ts';
import { needs } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { nodeProject } from '../../init/project.ts';
import { TRACER } from '../../tracer.ts';

const { serial } = needs(TRACER, 'curl');

function writeClub(t: ExecutionContext, scheme: string, clients = '') {
  const folder = writeProject(t, {
    'club.cjs': readFileSync(join(repositoryRoot, 'test/tester/race/flow/club.cjs'), 'utf8'),
    'orrery.yaml': `seed:   7 # Mine\nservices:\n  mail: { use: smtp }\n  app: { command: node club.cjs, port: 3000, env: { SCHEME: ${scheme} } }\n${clients}`,
  });
  return {
    folder,
    run: (...words: string[]) => runApplication(words, folder),
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
  };
}

serial('a written flow is the same each time, is never overwritten, and lets race find the bug', (t) => {
  const { folder, run, read } = writeClub(t, 'Token');
  t.regex(run('flow').stdout, /reaches 10 of 12 operations that write/);
  const script = read('flow.mjs');
  t.regex(script, /^\/\/ POST \/bans: 403$/m);
  t.notRegex(script, /[\da-f-]{36}/);
  t.regex(read('orrery.yaml'), /^seed: {3}7 # Mine\n/);
  t.regex(run('flow').stderr, /exists already/);
  rmSync(join(folder, 'flow.mjs'));
  t.is(run('flow').status, 0);
  t.is(read('flow.mjs'), script);
  const { stdout } = run('race', '--quick', '--workers', '1');
  t.regex(stdout, /race POST \/v2\/posts\/\?\/likes likes\.txt/);
  t.regex(stdout, /failed: .*the flow reaches 10 of 12 writing operations/);
  t.regex(stdout, /flow lacks +POST \/bans, POST \/'/);
});

serial("a flow keeps cookies, uses the owner's account, and leaves the owner's client alone", (t) => {
  const { run, read } = writeClub(t, 'cookie', 'clients: { mine: { command: "true" } }');
  const scenario = read('orrery.yaml');
  t.regex(run('flow', '--account', 'root:wrong').stderr, /login with --account fails/);
  t.regex(
    run('flow', '--openapi', 'http://elsewhere.invalid/openapi.json').stderr,
    /nothing is fetched from a real network/,
  );
  t.regex(run('flow', '--account', 'root:a:b').stdout, /reaches 11 of 12.*Give a client/s);
  t.is(read('orrery.yaml'), scenario);
});

serial('init writes a flow if there is a description', (t) => {
  const folder = writeProject(t, {
    ...nodeProject({ start: 'node server.js' }),
    'server.js': "require('http').createServer((_, response) => response.end()).listen(process.env.PORT)",
    'docs/openapi.yaml': 'openapi: 3.0.0\npaths: { /notes: { post: {} } }',
  });
  t.regex(runApplication(['init'], folder).stdout, /reaches 1 of 1 .*race\n$/s);
  t.regex(
    readFileSync(join(folder, 'orrery.yaml'), 'utf8'),
    /clients:\n +user:\n +command: node flow\.mjs.*openapi: docs\/openapi\.yaml/s,
  );
  const path = join(folder, 'flow.mjs');
  writeFileSync(path, readFileSync(path, 'utf8').replace('/notes', '/mine'));
  t.regex(runApplication(['flow'], folder).stderr, /exists already/);
});
