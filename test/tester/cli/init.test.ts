import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runApplication } from '../../cli/application.ts';
import { writeProject } from '../../cli/project.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { nodeProject } from '../init/project.ts';

const serve = (handler: string, port = 'process.env.PORT'): string =>
  `require('http').createServer((request, response) => { ${handler} }).listen(${port});`;

test('init starts a project through npm, with the secrets of its .env, and leaves one file', (t) => {
  const folder = writeProject(t, {
    ...nodeProject({ start: 'node server.js' }),
    'README.md': 'A replicated key-value store.',
    '.env': 'API_KEY=hunter2\nPORT=4000\n',
    'server.js': serve("response.writeHead(process.env.API_KEY === 'hunter2' ? 204 : 500).end()"),
  });
  const { status, stdout, stderr } = runApplication(['init'], folder);
  t.is(status, 0, stderr);
  t.regex(stdout, /app is ready, on port 4000\n {2}GET http:\/\/app:4000\/: 204\n/);
  t.notRegex(stdout + readFileSync(join(folder, 'orrery.yaml'), 'utf8'), /hunter2|warning/);
  t.regex(stdout, /If this is a node of a replicated store/);
  t.deepEqual(readdirSync(folder).sort(), ['.env', 'README.md', 'orrery.yaml', 'package.json', 'server.js']);
});

test('init fails, with the output of the application, if that responds with an error', (t) => {
  const folder = writeProject(t, {
    Procfile: 'web: node server.js',
    'server.js': serve("console.log('no such table'); response.writeHead(500).end()"),
  });
  const { status, stdout } = runApplication(['init'], folder);
  t.is(status, 1);
  t.regex(
    stdout,
    /The start did not succeed.\n.*\n.*: 500\n.*last output of app:\n +no such table\n\nEdit line/,
  );
});

test('init keeps the scenario and says why, if the application does not get ready', (t) => {
  const folder = writeProject(t, {
    Procfile: 'web: node server.js',
    'server.js': 'setInterval(() => {}, 9000)',
  });
  const { status, stderr } = runApplication(['init'], folder);
  t.is(status, 3, stderr);
  t.regex(stderr, /does not listen on its port/);
  t.true(readdirSync(folder).includes('orrery.yaml'));
});

test('init names the commands that are missing, and starts nothing', (t) => {
  const scripts = { start: 'node dist/main.js', build: 'tsc' };
  const folder = writeProject(t, {
    'README.md': 'A replicated key-value store.',
    'package.json': { scripts, dependencies: { absent: '1' } },
  });
  const { status, stdout } = runApplication(['init'], folder);
  t.is(status, 2);
  t.regex(stdout, /not started.*\n {2}npm install\n {2}npm run build\n.* init --continue\n$/s);
});

test('init never overwrites a scenario, and writes none for a folder without a project', (t) => {
  const folder = writeProject(t, { Procfile: 'web: true', 'orrery.yaml': 'mine' });
  const { status, stderr } = runApplication(['init'], folder);
  t.is(status, 3);
  t.regex(stderr, /^orrery\.yaml exists already; run it with.* init --continue/);
  t.is(readFileSync(join(folder, 'orrery.yaml'), 'utf8'), 'mine');
  const empty = writeProject(t, {});
  t.is(runApplication(['init'], empty).status, 3);
  t.deepEqual(readdirSync(empty), []);
});

test('init refuses at once on another kind of machine', (t) => {
  const folder = writeProject(t, {
    Procfile: 'web: true',
    'mac.cjs': "Object.defineProperty(process, 'platform', { value: 'darwin' });",
  });
  const args = ['-r', './mac.cjs', join(repositoryRoot, 'dist/application.cjs'), 'init'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  t.is(status, 3);
  t.regex(stderr, /only on Linux on x86-64 or arm64, and this is darwin/);
  t.regex(stderr, /^ +docker run --rm .* -v "\$\{PWD\}:\/project" orrery-race COMMAND$/m);
  t.false(readdirSync(folder).includes('orrery.yaml'));
});

test('init corrects the port to the one on which the application listens', (t) => {
  const folder = writeProject(t, { Procfile: 'web: node a.js', 'a.js': serve('response.end()', '4000') });
  const { status, stdout } = runApplication(['init'], folder);
  t.is(status, 0);
  t.regex(stdout, /app: port 4000, since it listens there/);
});

test('init shows the standard output of an application that ends, without its colours', (t) => {
  const folder = writeProject(t, { Procfile: 'web: sh a.sh', 'a.sh': 'echo "\x1b[31mno settings"; exit 1' });
  t.regex(runApplication(['init'], folder).stdout, /last output of app:\n +no settings\n/);
});

test('text of a compose file reaches the application as it is, and a skipped line of .env is named', (t) => {
  const folder = writeProject(t, {
    'compose.yaml': `services:\n  app: { build: ., command: node server.js, ports: ["3000:3000"], env_file: .env, environment: { PAGE: "$\${index} $$$\${host}" } }`,
    '.env': 'A=1\nB 2\n',
    'server.js': serve(
      `response.writeHead(process.env.PAGE === '\${index} $\${host}' ? 204 : 500).end()`,
      '3000',
    ),
  });
  const { status, stderr } = runApplication(['init'], folder);
  t.is(status, 0, stderr);
  t.regex(stderr, /\.env:2: envFile skips text/);
});

test('characters that reverse the direction of text are escaped in output', (t) => {
  const folder = writeProject(t, {
    Procfile: 'web: node server.js',
    'server.js': 'throw new Error("a\u202eb")',
  });
  const { stdout, stderr } = runApplication(['init'], folder);
  t.true(stderr.includes('a\\u202eb'));
  t.false((stdout + stderr).includes('\u202e'));
});
