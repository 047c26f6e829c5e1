import { execFileSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { parse } from 'yaml';
import { guessRequests } from '../../../src/tester/init/cluster/guess-requests.ts';
import { listStartScripts } from '../../../src/tester/init/cluster/start-scripts.ts';
import { draftScenario, surveyProject } from '../../../src/tester/init/entry.ts';
import { Folder } from '../../../src/tester/init/folder.ts';
import { type Files, writeProject } from '../../cli/project.ts';
import { needs } from '../../needs.ts';
import { draft } from './project.ts';

const readme = (code: string): Files => ({
  'README.md': `A replicated key-value store.\n~~~\n${code}\n~~~\n`,
});
const guess = (t: ExecutionContext, files: Files) => guessRequests(new Folder(writeProject(t, files)), []);

test("a README's curl becomes a template", (t) => {
  for (const [line, write] of [
    ['-L http://127.0.0.1:12380/my-key -XPUT -d hello', { method: 'PUT', path: '/{key}', body: '{value}' }],
    [
      `localhost:1/key \\\n -d '{"a":\n"b"}' # ok`,
      { method: 'POST', path: '/key', body: { '{key}': '{value}' } },
    ],
    [
      `:1/do -d '{"op":"w","k":"a","v":"b","ttl":5}' | jq`,
      { method: 'POST', path: '/do', body: { op: 'w', k: '{key}', v: '{value}' } },
    ],
    [
      "'localhost:1/s?key=a&val=b' -H 'X-Level: all'",
      { method: 'GET', path: '/s?key={key}&val={value}', headers: { 'x-level': 'all' } },
    ],
    ['$URL/set/a/b', { method: 'GET', path: '/set/{key}/{value}' }],
  ] as const)
    t.deepEqual(guess(t, readme(`$ curl ${line}`)).shown.http.writes, [write]);
});

test("a README's lines and clients are the first guesses", (t) => {
  for (const [code, first] of [
    [
      'echo "WRITE a 1" | nc localhost 1\n> READ a',
      { tcp: { put: 'WRITE {key} {value}', read: 'READ {key}' } },
    ],
    [
      './kv -a localhost:1 set a "b c"',
      {
        command: { put: './kv -a {host}:{port} set {key} {value}', read: './kv -a {host}:{port} get {key}' },
      },
    ],
    [
      './kv -op put -key a -value=b',
      { command: { put: './kv -op put -key {key} -value={value}', read: './kv -op get -key {key}' } },
    ],
  ] as const)
    t.deepEqual(guess(t, readme(code)).guesses[0], first);
  t.deepEqual(guess(t, readme('java -cp classes Client <host> <port>\nkv> put <k> <v>')).guesses[1], {
    command: { shell: 'java -cp classes Client {host} {port}', put: 'put {key} {value}', read: 'get {key}' },
  });
});

test('the methods of gRPC are found with nested and imported messages', (t) => {
  const { guesses } = guess(t, {
    'api/kv.proto': `syntax = "proto3"; import "pair.proto"; message Write { int32 id = 1; Pair pair = 2; }
      service KV { rpc PutIfAbsent(Write) returns (Pair); rpc Put(Write) returns (Pair); rpc Get(Pair) returns (Pair); }`,
    'api/pair.proto': 'syntax = "proto3"; message Pair { string key = 1; bytes value = 2; }',
    'broken.proto': 'message {',
  });
  const put = { method: 'Put', body: { pair: { key: '{key}', value: '{value}' } } };
  t.deepEqual(guesses[0], {
    grpc: { proto: 'api/kv.proto', put, read: { method: 'Get', body: { key: '{key}' } } },
  });
});

test("a README's servers and join requests become a script, without its builds and clients", (t) => {
  const code = 'make\ngo run ./kv 1\ngo run ./kv 2\n./client\ncurl localhost:1/join\ncurl localhost:1/a';
  const files = { ...readme(code), 'go.mod': 'module x', 'kv/main.go': 'package main' };
  const [script, other] = listStartScripts(new Folder(writeProject(t, files)));
  t.regex(script?.text ?? '', /eval '\S+\/kv 1 & sleep 2\n\S+\/kv 2 & sleep 2\ncurl localhost:1\/join'$/);
  t.is(script?.missingSteps[0], 'go build -o bin/kv ./kv');
  t.is(other, undefined);
});

test('go run becomes the binary of its package, whatever its name, and never its folder', (t) => {
  const main = 'package main\nfunc main() {}';
  const folder = writeProject(t, {
    ...readme('go run router/main.go\ngo run kv/main.go 1'),
    'go.mod': 'module x',
    'router/main.go': main,
    'kv/main.go': main,
    'bin/broker': '\0/src/router/main.go\0',
  });
  chmodSync(join(folder, 'bin/broker'), 0o755);
  const [script] = listStartScripts(new Folder(folder));
  t.regex(script?.text ?? '', /\/bin\/broker &.*\n.*\/bin\/kv 1 &/);
  t.deepEqual(script?.missingSteps, ['go build -o bin/kv ./kv']);
});

/** Returns the scenario for a script that has started `build/kv` twice, from the records of the watcher. */
function split(
  t: ExecutionContext,
  files: Files,
  words: string,
  env = '',
  others: Readonly<Record<string, string>> = {},
): string {
  const node = `/p /p/build/kv ${words} \x01${env}`.replaceAll(' ', '\0');
  const records = { base: 'ORRERY_PROJECT=/p', 'tcp 1 50 0': node, 'tcp 2 51 0': node, ...others };
  const printed = Object.entries(records).flatMap(([head, text]) => [`@ ${head}`, btoa(text)]);
  const folder = writeProject(t, files);
  if ('.gitignore' in files) execFileSync('git', ['init', '-q'], { cwd: folder });
  return surveyProject(folder).scripts[0]?.split(printed).draft?.text ?? '';
}

test("a README's only command may launch all nodes, under names that are not in PATH", (t) => {
  t.like(parse(split(t, readme('./build/launcher'), 'worker -v')), {
    services: { kv2: { command: './build/kv -v' } },
  });
});

test('a program that a script runs after its nodes is named as left out', (t) => {
  const trace = '+/p+ ./configure\n+/p+ build/kv\n+/p+ build/kv\n+/p+ python3 -m ring.introduce';
  t.deepEqual(split(t, { 'cluster.sh': 'kv &' }, 'kv', '', { trace }).match(/\w+(?= is left out)/g), [
    'introduce',
  ]);
});

test('the secrets that a script passes on are not copied', (t) => {
  const files = { 'cluster.sh': 'kv &', '.env': 'TOKEN=hush-1x9Q', 'prod.env': 'SALT=hush-2x9Q' };
  const text = split(t, files, 'kv -t hush-1x9Q --password hush-3x9Q a.conf', 'RENAMED=hush-2x9Q', {
    trace: '+/p+ . prod.env\n+/p+ curl -u a:hush-1x9Q localhost/join',
    'file /p/a.conf': 'a=hush-2x9Q\n"apiKey": "hush-4x9Q"',
  });
  t.notRegex(text, /hush/);
  t.like(parse(text), {
    services: {
      kv1: {
        command: `./build/kv -t '\${envFile.TOKEN}' --password aaaaaaaaa a.conf`,
        envFile: ['.env', 'prod.env'],
        files: { 'a.conf': `a=\${envFile.SALT}\n"apiKey": "baaaaaaaa"` },
      },
    },
    clients: { join: { envFile: ['.env'] } },
  });
});

test('without a repository, a value from a sourced file or a key file is hidden unless it is plain', (t) => {
  const files = {
    'cluster.sh': 'kv $(<word) &',
    'kv.c': 'if (engine == "rocksdb")',
    'local.sh': 'export MOTTO=sunshine ENGINE_NAME=rocksdb PEERS=localhost:7001,localhost:7002',
    word: 'moonlight\n',
  };
  const plain = '-e rocksdb --peers localhost:7001,localhost:7002 -Xmx512m --heartbeatIntervalMs=150';
  const text = split(t, files, `kv ${plain} -m sunshine moonlight 9f86d081884c7d65`, '', {
    trace: '+/p+ . local.sh',
  });
  t.is(parse(text).services.kv1.command, `./build/kv ${plain} -m aaaaaaaa baaaaaaaa caaaaaaaaaaaaaaa`);
});

test('a key of short groups is not taken for a plain value', (t) => {
  const files = { 'cluster.sh': 'kv $(<word) &', word: 'Qx73-Lm92-Zt41' };
  t.regex(split(t, files, `kv ${files.word}`, ''), /kv a{14}$/m);
});

test('the secrets of a Compose file that Git ignores get stand-ins', (t) => {
  const folder = writeProject(t, {
    Dockerfile: 'FROM node\nCOPY . .\nCMD node a.js',
    '.gitignore': '*.override.yaml',
    'compose.yaml': { services: { app: { build: '.', environment: { ID: 'Hq7Lw2Zx9Rt4' } } } },
    'compose.override.yaml': { services: { app: { environment: { RING: 'Pd5Yg8Js3Fa6', LOG: 'debug' } } } },
  });
  execFileSync('git', ['init', '-q'], { cwd: folder });
  t.like(parse(draftScenario(folder).text).services.app.env, {
    ID: 'Hq7Lw2Zx9Rt4',
    RING: 'aaaaaaaaaaaa',
    LOG: 'debug',
  });
});

const PRIVATE_VALUES = {
  ADMIN_PW: 'late-heron',
  OTHER_PW: 'node-copy',
  BASIC_AUTH: 'admin:tinkettle',
  PIN_AUTH: 'marvin:48213',
  PW2: 'Xy7!Qz',
  COOKIE: 'purple otter',
  NOTIFY: 'https://badger@example.invalid/oldwalrus?room=puffin',
  WITH_DEFAULT: `\${UNSET:-marmot}`,
  WITH_DOLLAR: 'lynx$$stoat',
  OPTIONS: '-Dcookie=weasel -v',
};
const PRIVATE_WORD = /48213|Xy7|heron|node-copy|kettle|otter|badger|walrus|puffin|marmot|lynx|stoat|weasel/;
const PLAIN_VALUES = {
  PEERS: 'first=alpha:8001,second=beta:8001',
  SELF: 'app',
  STATE: '/var/lib/state',
  WAIT: '150ms',
  SIZE: '1024MB',
  HOSTS: 'n1:80,n2:80',
};

function draftIgnoring(t: ExecutionContext, name: string, content: Files[string]): string {
  const folder = writeProject(t, {
    ...(name !== 'Procfile' && { Dockerfile: 'FROM node\nCOPY . .\nCMD node a.js' }),
    'a.js': '',
    '.gitignore': name,
    [name]: content,
  });
  execFileSync('git', ['init', '-q'], { cwd: folder });
  return draftScenario(folder).text;
}

test('the values of an ignored Compose file are hidden under any name and in any form', (t) => {
  const all = { ...PRIVATE_VALUES, ...PLAIN_VALUES };
  for (const [environment, command] of [
    [all, 'node a.js --cookie ferret --motto=gannet'],
    [
      Object.entries(all).map((pair) => pair.join('=')),
      ['node', 'a.js', '--cookie', 'ferret', '--motto=gannet'],
    ],
  ]) {
    const text = draftIgnoring(t, 'compose.yaml', {
      services: { app: { build: '.', environment, command } },
    });
    t.notRegex(text, PRIVATE_WORD);
    t.regex(text, /node a.js --cookie [a-f]{6} --motto=[a-f]{6}\n/);
    t.regex(text, /https:\/\/[a-f]+@example.invalid\/[a-f]+\?room=[a-f]+\n/);
    t.like(parse(text).services.app.env, PLAIN_VALUES);
  }
});

test('the values of an ignored Dockerfile or Procfile are hidden', (t) => {
  for (const [name, content] of Object.entries({
    Dockerfile: 'FROM node\nCOPY . .\nENV A=heron\nENV B otter\nCMD ["node", "a.js", "--cookie", "puffin"]',
    Procfile: 'web: A=heron node a.js --cookie puffin',
  })) {
    const text = draftIgnoring(t, name, content);
    t.notRegex(text, PRIVATE_WORD);
    t.regex(text, /node a.js --cookie [a-f]{6}/);
  }
});

test('a private URL of a script keeps only its address', (t) => {
  const files = { 'cluster.sh': 'kv $(<hook) &', hook: PRIVATE_VALUES.NOTIFY };
  t.regex(split(t, files, `kv ${files.hook}`), /https:\/\/aaaaaa@example.invalid\/baaaaaaaa\?room=caaaaa/);
});

test('the values of a start script that Git ignores are hidden', (t) => {
  const files = { 'cluster.sh': 'COOKIE=otter kv -p 50 puffin &', '.gitignore': 'cluster.sh' };
  const text = split(t, files, 'kv -p 50 puffin', 'COOKIE=otter');
  t.notRegex(text, PRIVATE_WORD);
  t.regex(text, /kv -p 50 [a-f]{6}/);
});

test("a README's list of files and its installation start nothing", (t) => {
  const code = 'kv/a.go  the log\nkv/b.py — the server\ncmd/kv/  the program\npython -m pip install a';
  const { scripts, outline } = surveyProject(writeProject(t, readme(code)));
  t.deepEqual(scripts, []);
  t.false(outline?.includes('README shows'));
});

test('only a store that nothing starts gets an outline', (t) => {
  t.regex(
    surveyProject(writeProject(t, readme('./kv <port>'))).outline ?? '',
    /shows: \.\/kv <port>.*hosts: 3.*port: 8000.*command: TODO/s,
  );
  for (const text of ['A shop.', 'A shop with key-value tags. Distributed under the MIT License.'])
    t.is(surveyProject(writeProject(t, { 'README.md': text })).outline, undefined);
});

test('host names, fixed addresses and the names of replicas are kept', (t) => {
  const seed = { build: '.', hostname: 'seed', networks: { ring: { ipv4_address: '192.0.2.1' } } };
  const db = { build: '.', scale: 2, environment: { PEERS: 'ring_db_1:80,ring_db_2:80' } };
  const files = {
    Dockerfile: 'FROM node\nCOPY . .\nCMD node a.js',
    'compose.yaml': { services: { seed, db } },
  };
  t.like(draft(t, files).services, {
    seed: { hostname: 'seed', address: '192.0.2.1' },
    db: { aliases: [`ring_db_\${index}`] },
  });
});

needs('redis-server').test('a cluster of stock images runs the installed server', (t) => {
  const services = {
    main: { image: 'redis:7' },
    copy: { image: 'redis:7', command: '--replicaof main 6379' },
  };
  t.like(draft(t, { 'compose.yaml': { services } }), {
    services: { copy: { command: 'redis-server --replicaof main 6379', port: 6379 } },
    equalServices: { names: ['main', 'copy'] },
  });
});

test('the program is the one that the Dockerfile builds', (t) => {
  const image = (build: string, made: string, command: string): string =>
    `FROM a AS b\nWORKDIR /s\nCOPY . .\nRUN apk add git && ${build}\nFROM c\nCOPY --from=b ${made}\nCMD ${command}`;
  const go = { 'go.mod': 'module x', 'api/main.go': 'package main', 'cmd/kv/main.go': 'package main' };
  const Dockerfile = image('go build -o /kvd ./cmd/kv', '/kvd /bin/kvd', 'kvd');
  t.deepEqual(draft(t, { ...go, Dockerfile }).missingSteps, ['go build -o bin/kv ./cmd/kv']);
  const java = { Dockerfile: image('mvn package', '/s/target/*.jar app.jar', 'java -jar app.jar') };
  t.deepEqual(draft(t, java).missingSteps, ['mvn package']);
  t.like(draft(t, { ...java, 'target/kv-1.jar': '' }).services, {
    app: { command: 'java -jar ./target/kv-1.jar' },
  });
  const folder = writeProject(t, {
    Dockerfile: image('make', '/s/build/kv /bin/kvd', 'kvd -v'),
    'build/kv': '',
  });
  chmodSync(join(folder, 'build/kv'), 0o755);
  t.regex(draftScenario(folder).text, /command: \.\/build\/kv -v/);
});
