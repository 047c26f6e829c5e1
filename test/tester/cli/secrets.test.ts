import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import type { ExecutionContext } from 'ava';
import { escapeText } from '../../../src/runner/report/html/escape.ts';
import { runApplication } from '../../cli/application.ts';
import { writeProject } from '../../cli/project.ts';
import { needs, REDIS } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { TRACER } from '../tracer.ts';

const { test } = needs(TRACER);
const { test: testShop } = needs(TRACER, REDIS);

const draw = (seed: string, length: number): string =>
  createHash('shake256', { outputLength: length }).update(seed).digest('base64url').slice(0, length);
const SECRETS = {
  DOOR: 'Zq7xK',
  HASH_SALT: 'Wv"k&9/Jj',
  MAPS_APIKEY: draw('maps', 20),
  PII: draw('pii', 64),
  SIGNER: draw('signer', 700),
};
const IN_URL = draw('url', 16);
const ENV = Object.entries({
  ...SECRETS,
  HOOK: `https://chat.example/in/${IN_URL}`,
  PORT: 3000,
  NOUN: 'members',
})
  .map(([name, value]) => `${name}='${value}'\n`)
  .join('');
const PIECE_LENGTH = 12;
const PIECES = [...Object.values(SECRETS), IN_URL]
  .flatMap((secret) => [
    secret,
    JSON.stringify(secret).slice(1, -1),
    encodeURIComponent(secret),
    btoa(secret),
    escapeText(secret),
  ])
  .flatMap((form) =>
    Array.from({ length: Math.max(1, form.length - PIECE_LENGTH + 1) }, (_, at) =>
      form.slice(at, at + PIECE_LENGTH),
    ),
  );

const LONG_PIECES = new Set(PIECES.filter(({ length }) => length === PIECE_LENGTH));
const SHORT_PIECES = PIECES.filter((piece) => !LONG_PIECES.has(piece));

/** One pass over a page takes far less time than a search for each of the thousands of pieces. */
function findPiece(text: string): string | undefined {
  for (let at = 0; at < text.length; at += 1)
    if (LONG_PIECES.has(text.slice(at, at + PIECE_LENGTH))) return text.slice(at, at + PIECE_LENGTH);
  return SHORT_PIECES.find((piece) => text.includes(piece));
}

const TELL = `const values = ${JSON.stringify([...Object.keys(SECRETS), 'HOOK'])}.map((name) => process.env[name]);
const all = [...values, JSON.stringify(values), ...values.map(encodeURIComponent), ...values.map(btoa)].join(' ');
console.log(all);
`;
/** It has a client of its own, since each of the many commands would bundle and load a package anew. */
const serve = (count: string): string => `${TELL}
const waiting = [];
let replies = '';
const socket = require('net').connect(6379, 'cache').on('error', () => {}).on('data', (data) => {
  replies = (replies + data).replace(/(?:\\$\\d+\\r\\n(.*)|\\$-1|[+:].*)\\r\\n/gy, (_, value) => waiting.shift()(value) ?? '');
});
const call = (...words) => new Promise((resolve) => {
  waiting.push(resolve);
  socket.write(['*' + words.length, ...words.flatMap((word) => ['$' + word.length, word]), ''].join('\\r\\n'));
});
require('http').createServer(async (request, response) => {
  console.error(all);
  await call('SET', 'note', process.env.PII + all);
  ${count};
  response.end(all);
}).listen(3000);`;

/** Runs commands in a project, and fails if they print or write a secret. Returns what they have printed. */
function runAll(t: ExecutionContext, folder: string, commands: Readonly<Record<string, number>>): string {
  const assertClean = (place: string, text: string): void => {
    const piece = findPiece(text);
    t.is(piece && text.slice(Math.max(0, text.indexOf(piece) - 100)).slice(0, 200), undefined, place);
  };
  const outputs = Object.entries(commands).map(([command, expected]) => {
    const { status, stdout, stderr } = runApplication(command.split(' '), folder);
    t.is(status, expected, `${command}\n${stdout}${stderr}`);
    assertClean(command, stdout + stderr);
    if (command.includes('--json')) t.notThrows(() => JSON.parse(stdout));
    for (const path of listFiles(folder)) {
      const text = readFileSync(path, 'utf8');
      const packed = Array.from(text.matchAll(/>([\w+/=]{200,})<\/script/g), ([, data = '']) =>
        inflateRawSync(Buffer.from(data, 'base64')),
      );
      if (path.endsWith('report.html')) t.is(packed.length, 1);
      assertClean(`${command}: ${path}`, [path, text, ...packed].join('\n'));
    }
    return stdout + stderr;
  });
  return outputs.join('');
}

function listFiles(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => name !== '.env')
    .map((name) => join(folder, name))
    .flatMap((path) => (statSync(path).isDirectory() ? listFiles(path) : path));
}

function writeShop(t: ExecutionContext, count: string, check = ''): string {
  return writeProject(t, {
    '.env': ENV,
    'server.js': serve(count),
    'user.js': `${TELL} fetch('http://app:3000/members?k=' + process.env.PII, { method: 'POST', body: all }).then((response) => response.text()).then((text) => { ${check} });`,
    'orrery.yaml': `services:
  cache: { use: redis }
  app: { file: server.js, port: 3000, after: cache, envFile: .env }
clients:
  user: { file: user.js, after: app, envFile: .env }`,
  });
}

const ATOMIC = "await call('INCR', 'count')";
const RACE = 'race --quick --workers 1 --junit race.xml --sarif race.sarif';
const SWEEP = 'sweep orrery.yaml --seeds 1..2 --workers 1 --junit sweep.xml';
const EXPLORE = 'explore orrery.yaml --workers 1 --runs 12 --junit explore.xml';

test('a planted piece of a secret is found', (t) => {
  t.deepEqual(
    PIECES.filter((piece) => findPiece(`a ${piece}`) === undefined),
    [],
  );
});

test('an application that does not start gives no secret away', (t) => {
  const folder = writeProject(t, {
    '.env': ENV,
    Procfile: 'web: node server.js',
    'server.js': `${TELL} throw new Error('cannot use ' + all);`,
    'openapi.yaml': 'openapi: 3.0.3\npaths:\n  /orders: { post: {} }\n',
  });
  const output = runAll(t, folder, { init: 3, flow: 2, 'run orrery.yaml': 3, [SWEEP]: 1, [RACE]: 2 });
  t.regex(output, /cannot use \*\*\* \*\*\*/);
});

test('a written flow reads a secret from its variable, and runs', (t) => {
  const folder = writeProject(t, {
    '.env': ENV,
    Procfile: 'web: node server.js',
    'server.js': `${TELL}
const schema = { type: 'object', required: ['plan'], properties: { plan: { type: 'string', enum: [process.env.PII] } } };
const post = { requestBody: { content: { 'application/json': { schema } } } };
require('http').createServer(async (request, response) => {
  if (request.method === 'GET') return response.end(JSON.stringify({ openapi: '3.0.3', paths: { '/orders': { post }, '/closed': { post } } }));
  const isRight = request.url === '/orders' && String(await request.toArray()).includes(process.env.PII);
  response.writeHead(isRight ? 201 : 400).end(isRight ? '{}' : all);
}).listen(3000);`,
  });
  runAll(t, folder, { init: 0, flow: 0, 'run orrery.yaml --report': 0 });
  t.regex(readFileSync(join(folder, 'flow.mjs'), 'utf8'), /plan: process\.env\.PII/);
});

testShop('runs and searches that pass give no secret away', (t) => {
  runAll(t, writeShop(t, ATOMIC), {
    'run orrery.yaml --trace': 0,
    'replay orrery.yaml': 0,
    [SWEEP]: 0,
    [RACE]: 0,
    'explore orrery.yaml --workers 1 --runs 1': 2,
    'explain orrery.yaml': 0,
    'shrink orrery.yaml': 3,
  });
});

for (const [failure, check, status] of [
  ['an error', 'throw new Error(text)', 3],
  ['an exit status', 'console.error(text); process.exit(1)', 1],
] as const)
  testShop(`a failure by ${failure} gives no secret away, and its shrunk scenario fails too`, (t) => {
    runAll(t, writeShop(t, ATOMIC, check), {
      'run orrery.yaml': status,
      [SWEEP]: 1,
      [`${SWEEP} --json`]: 1,
      [EXPLORE]: 1,
      'explain orrery.yaml --report page': status,
      'shrink orrery.yaml --out small.yaml': 0,
      'run small.yaml': status,
    });
  });

testShop('a race gives no secret away, and keeps its key', (t) => {
  const folder = writeShop(t, "await call('SET', 'count', all + (await call('GET', 'count')))");
  const saved = 'out/race/race-post-members-count.yaml';
  runAll(t, folder, {
    [RACE]: 1,
    [`${RACE} --json`]: 1,
    [saved]: 1,
    [`explain ${saved}`]: 1,
    [`shrink ${saved}`]: 0,
    [EXPLORE]: 1,
  });
  writeFileSync(
    join(folder, 'orrery-accepted.txt'),
    'race POST /members count  # known\rignore note # a log\r\nignroe hits\nignore hits\nrace POST /old count\nregister: stale read',
  );
  const output = runAll(t, folder, { [RACE]: 0 });
  t.deepEqual(output.match(/(?<=accepted\.txt:)\d/g), ['3', '4', '5']);
});

testShop('the errors of the library give no secret away', (t) => {
  const folder = writeShop(t, ATOMIC, 'throw new Error(text)');
  const script = `const { run, sweep } = require(process.argv[1]);
run('orrery.yaml').catch(console.log).then(() => sweep('orrery.yaml', { seeds: 1 })).catch(console.log);`;
  const output = execFileSync(process.execPath, ['-e', script, repositoryRoot], {
    cwd: folder,
    encoding: 'utf8',
  });
  t.regex(output, /ProtocolError.*SweepError/s);
  t.is(findPiece(output), undefined, output);
});
