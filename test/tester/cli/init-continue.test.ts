import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { parse } from 'yaml';
import { removeNotes, seal } from '../../../src/tester/cli/init/obstacle.ts';
import { listCommonPorts } from '../../../src/tester/cli/init/ports.ts';
import { addMissing, findOwnedPort, markPorts } from '../../../src/tester/cli/init/scenario-text.ts';
import { EXAMPLES } from '../../../src/tester/cli/init/store/format-store.ts';
import { completeRequests, listDeletes } from '../../../src/tester/cli/init/store/related-requests.ts';
import { runApplication } from '../../cli/application.ts';
import { type Files, writeProject } from '../../cli/project.ts';
import { needs } from '../../needs.ts';
import { TRACER } from '../tracer.ts';

test('one port describes hosts whose ports count up', (t) => {
  t.deepEqual(
    listCommonPorts([
      [80, 12380, 7000, 8009, 41234],
      [80, 22380, 7001, 8010, 50001],
    ]),
    [80, `700\${index-1}`, `\${index+8008}`, `\${index}2380`],
  );
  t.deepEqual(listCommonPorts([[80, 81]], 81), [81, 80]);
  t.deepEqual(listCommonPorts([[80], []], 80), []);
});

test('stated fields are kept, and only a guessed port may change', (t) => {
  const text = 'services:\n  db:\n    port: 80\nworkload:\n  tcp:\n    put:   mine # why\n';
  t.is(addMissing(text, 'workload: { tcp: { put: a, read: b } }'), text.replace('put', 'read: "b"\n    put'));
  t.is(addMissing(text, 'workload: TODO'), text);
  t.deepEqual(findOwnedPort(text, new Map([['db', 81]])), ['db', 81]);
  t.is(findOwnedPort(markPorts(text), new Map([['db', 81]])), undefined);
});

test('a field init that the owner has commented out is kept', (t) => {
  const text = 'services:\n  db:\n    use: postgres\n    # init: schema.sql\n';
  t.is(removeNotes(seal(text)), text);
});

test('a read is derived from a write, and a delete from a read', (t) => {
  const body = { key: '{key}' };
  for (const [transport, put, read, removal] of [
    ['tcp', 'KEEP {key} {value}', 'GET {key}', 'DELETE {key}'],
    [
      'tcp',
      '{"op":"set","k":"{key}","v":"{value}"}',
      '{"op":"get","k":"{key}"}',
      '{"op":"delete","k":"{key}"}',
    ],
    ['command', './c put -k {key} -v {value}', './c get -k {key}', './c delete -k {key}'],
    [
      'grpc',
      { ...EXAMPLES.grpc.put, method: 'PutKey' },
      { method: 'GetKey', body },
      { method: 'DeleteKey', body },
    ],
  ] as const) {
    t.deepEqual(completeRequests({ transport, routes: { put } }, [])[0], { [transport]: { put, read } });
    t.deepEqual(listDeletes({ transport, routes: { put, read } })[0], removal);
  }
  t.deepEqual(listDeletes({ transport: 'http', routes: EXAMPLES.http }), [
    { method: 'DELETE', path: '/kv/{key}' },
  ]);
});

/** Runs `init` like an owner, who edits only the line that the last run has named. */
function openProject(t: ExecutionContext, files: Files) {
  const folder = writeProject(t, files);
  const file = join(folder, 'orrery.yaml');
  const read = (): string => readFileSync(file, 'utf8');
  let printed = '';
  const run = (expected: number, env = {}): string => {
    const { status, stdout, stderr } = runApplication(['init', '--continue'], folder, env);
    printed = stdout + stderr;
    t.is(status, expected, printed);
    if (status !== 0) t.regex(stdout, /init --continue\n$/);
    return printed;
  };
  const edit = (line: string, expected: number): string => {
    const [lines, index] = [read().split('\n'), Number(/dit line (\d+)/.exec(printed)?.[1]) - 1];
    t.is(lines[index]?.split(':')[0], line.split(':')[0]);
    writeFileSync(file, lines.with(index, line).join('\n'));
    return run(expected);
  };
  return { read, run, edit };
}

const { test: testTraced } = needs(TRACER, 'curl');
const README = { 'README.md': 'A replicated key-value store.' };
/** It does not replicate its deletes. */
const STORE = `const [port, peers] = process.argv.slice(2), values = {};
  if (!port) console.log('usage: store PORT PEERS');
  else require('http').createServer(async ({ url, method }, response) => {
    const [, route, key, value] = url.split('/');
    if (route === 'copy') values[key] = value;
    else if (route !== 'shelf') response.statusCode = 404;
    else if (method === 'DELETE') delete values[key];
    else if (value) {
      values[key] = value;
      for (const peer of peers?.split(',') ?? [])
        await new Promise((done) => require('http').get('http://' + peer + '/copy/' + key + '/' + value, (reply) => done(reply.resume())));
    } else if (values[key]) response.write(values[key]);
    else response.statusCode = 404;
    response.end();
  }).listen(port);`;

testTraced('a command and a write are enough for init to find the ports, the read and the delete', (t) => {
  const { read, run, edit } = openProject(t, { ...README, 'store.js': STORE });
  run(2);
  const printed = edit('    command: node store.js', 3);
  t.regex(printed, /usage: store PORT/);
  t.notRegex(printed, /is ready|warning/);
  const command = `    command:  node store.js 700\${index} \${others:{host}:700{index}} # mine`;
  edit(command, 2);
  t.regex(edit("workload: { http: { put: { paht: '/' } } }", 3), /is invalid/);
  edit("workload: { http: { put: { path: '/shelf/{key}/{value}' } } }", 0);
  t.true(read().includes(command));
  t.notRegex(read(), /TODO|# <init>/);
  t.like(parse(read()), {
    services: { db: { port: `700\${index}` } },
    workload: { http: { read: { path: '/shelf/{key}' }, delete: { method: 'DELETE' } } },
    swarm: { rounds: 6 },
  });
});

needs(TRACER, 'redis-server').test('nodes that share no write are an obstacle at their command', (t) => {
  const { read, run, edit } = openProject(t, {
    'orrery.yaml':
      'services:\n  db:\n    hosts: 2\n    env: { API_TOKEN: hush7q2Lw9 }\n    command: redis-server --protected-mode no\n',
  });
  t.regex(run(2), /no write reaches another node/);
  const printed = edit(
    `    command: sh -c 'exec redis-server --protected-mode no $([ \${index} = 1 ] || echo --replicaof db1 6379)'`,
    0,
  );
  t.is(parse(read()).workload.tcp.delete, 'DEL {key}');
  t.regex(printed, /API_TOKEN: \*\*\*/);
  t.regex(read(), /hush7q2Lw9/);
});

testTraced('an omitted profile is named, and equal services that fail stay a store', (t) => {
  const node = { build: '.', expose: ['80'], profiles: ['ring'] };
  const { read, run } = openProject(t, {
    Dockerfile: 'FROM debian\nWORKDIR /app\nCOPY . .\nCMD sh a.sh',
    'a.sh': 'echo no seed >&2; exit 1',
    'compose.yaml': { services: { one: node, two: node } },
  });
  t.regex(run(3), /export COMPOSE_PROFILES=ring/);
  t.regex(
    run(3, { COMPOSE_PROFILES: 'ring' }),
    /dit line \d+ of orrery.yaml:\n +command: &command.*no seed/s,
  );
  t.like(parse(read()), { workload: 'TODO', clients: undefined });
});

testTraced('an application continues from its corrected command, on the port that it has', (t) => {
  const code = "require('http').createServer((_, response) => response.end()).listen(4000)";
  const { run, edit } = openProject(t, { Procfile: 'web: false', 'a.js': code });
  run(3);
  t.regex(edit('    command: node a.js', 0), /GET http:\/\/app:4000\/: 200/);
});

/** Only db1 passes its writes on. Port 81 accepts any line. */
const PRIMARY = `const values = {}, http = require('http');
  require('net').createServer((socket) => socket.on('error', () => {}).on('data', () => socket.end('OK\\n'))).listen(81);
  http.createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray()).toString(), { key, value } = JSON.parse(body || '{}');
    const [route, wanted] = (request.method + request.url).split('?key=');
    if (route === 'PUT/kv/put') {
      values[key] = value;
      if (process.env.ID === '1') await fetch('http://db2/kv/put', { method: 'PUT', body });
    } else if (route === 'POST/kv/del' && key) delete values[key];
    else if (route !== 'GET/kv/get' || !values[wanted]) response.statusCode = 404;
    response.end(values[wanted]);
  }).listen(80);`;
const withWorkload = (workload: string, others = ''): Files => ({
  'a.js': PRIMARY,
  'orrery.yaml': `services:\n  db: { file: a.js, hosts: 2, port: 80, env: { ID: '\${index}' } }\n${others}workload: { ${workload} }\n`,
});

testTraced('one host that replicates is enough, and a delete may have the form of the write', (t) => {
  const put = "{ path: /kv/put, body: { key: '{key}', value: '{value}' } }";
  const { read, run } = openProject(
    t,
    withWorkload(`http: { put: ${put}, read: { path: '/kv/get?key={key}' } }`),
  );
  t.regex(run(0), /are saved in orrery.yaml.\nTrying to delete/);
  t.deepEqual(parse(read()).workload.http.delete, {
    method: 'POST',
    path: '/kv/del',
    body: { key: '{key}' },
  });
});

testTraced('requests that fail stay in the file, and are quoted from the stated port', (t) => {
  const files = withWorkload(
    `target: db, tcp: { put: "SET {key} {value}\\0", read: 'GET {key}' }`,
    '  gate: { file: b.js, port: 80, after: db }\n',
  );
  const { read, run } = openProject(t, {
    ...files,
    'b.js': "fetch('http://db1/'); require('net').createServer().listen(80)",
  });
  const printed = run(2);
  t.regex(printed, /the requests do not work: .*db1:80/);
  t.notRegex(printed, /\0|No node has connected/);
  t.is(removeNotes(read()), `${files['orrery.yaml']}`);
});

testTraced('an adapter must read back what it has written', (t) => {
  const run = (result: string, status: number): string =>
    openProject(t, {
      ...withWorkload('adapter: b.js'),
      'b.js': `exports.put = async ({ key, value }) => void (await fetch('http://db1/kv/put', { method: 'PUT', body: JSON.stringify({ key, value }) }));
        exports.read = async ({ key }) => ${result};`,
    }).run(status);
  t.regex(run("'OK'", 2), /no host returns a value that was written/);
  run("(await (await fetch('http://db1/kv/get?key=' + key)).text()) || null", 0);
});

const KEEPER = `const [port, peer] = process.argv.slice(2), values = {};
  let isJoined = false;
  require('http').createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray()).toString(), [, route, key] = request.url.split('/');
    if (route === 'meet') isJoined = true;
    else if (route !== 'kv' && route !== 'copy') response.statusCode = 404;
    else if (request.method === 'PUT') {
      require('fs').appendFileSync('data', values[key] = body);
      if (isJoined && route === 'kv')
        await new Promise((done) => require('http').request('http://127.0.0.1:' + peer + '/copy/' + key, { method: 'PUT' }, (reply) => done(reply.resume())).end(body));
    } else if (request.method === 'DELETE') delete values[key];
    else if (request.method === 'GET' && values[key]) response.write(values[key]);
    else response.statusCode = 404;
    response.end();
  }).listen(port);`;

const KEEPER_FILES = {
  'kv.js': KEEPER,
  'gate.js':
    "const net = require('net'); net.createServer((one) => require('stream').pipeline(one, net.connect(...process.argv.slice(2)), one, () => {})).listen(9000)",
  'README.md': `${README['README.md']}\n\n\`\`\`sh\ncurl -X PUT localhost:7001/kv/foo -d bar\ncurl localhost:7001/kv/foo\n\`\`\`\n`,
};

testTraced('a later step of the start script is the obstacle if the nodes stay apart without it', (t) => {
  const { run, edit } = openProject(t, {
    ...KEEPER_FILES,
    'meet.js':
      "for (const port of [7001, 7002]) require('http').get({ port, path: '/meet' }, (reply) => reply.resume())",
    'cluster.sh':
      'node kv.js 7001 7002 &\nnode kv.js 7002 7001 &\nsleep 1\nnode meet.js\nnode gate.js 7001 127.0.0.1 &',
  });
  t.regex(run(2), /later step of the start script was left out.*\n {2}command: node meet.js\n/s);
  t.notRegex(edit('    command: node meet.js', 0), /Nothing has shown/);
});

testTraced('a gateway fits in at the named line, and passing a value on is no replication', (t) => {
  const { run, edit } = openProject(t, KEEPER_FILES);
  const [example = ''] = /^ {4}command: .*\n.*\n {2}gate: .*/m.exec(run(2)) ?? [];
  const lines = example
    .replace(/\.\/store.*/, 'node kv.js 8000')
    .replace('./gateway --port 9000', 'node gate.js 8000 db1');
  t.regex(edit(lines, 0), /target: gate.*Nothing has shown that several nodes keep a copy/s);
});

testTraced('a front end and its API are no store', (t) => {
  const { read, run } = openProject(t, {
    'a.js': PRIMARY,
    'orrery.yaml': 'services:\n  web: { file: a.js, port: 80 }\n  api: { file: a.js, port: 80 }\n',
  });
  run(0);
  t.notRegex(read(), /workload/);
});
