import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { filesIn, runApplication, runShell } from '../../cli/application.ts';
import { writeProject } from '../../cli/project.ts';
import { IS_SOAK } from '../../soak.ts';
import { testTraced } from '../services/hosting/run-project.ts';

/** It keeps its values only in memory, and prints all that it was given, in colour. */
const NODE = String.raw`#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
char keys[9999][24], values[9999][40];
int main(int argc, char **argv, char **env) {
  for (int i = 0; i < argc; i++) dprintf(2, "\033[31merror:\033[0m %s\n", argv[i]);
  while (*env) dprintf(2, "\033[31merror:\033[0m %.99s\n", *env++);
  signal(SIGPIPE, SIG_IGN);
  int server = socket(AF_INET, SOCK_STREAM, 0), count = 0;
  struct sockaddr_in address = {AF_INET, htons(atoi(argv[1]))};
  if (bind(server, (void *)&address, sizeof address) || listen(server, 64)) return 1;
  for (;;) {
    char line[256] = "", key[24];
    int client = accept(server, 0, 0), at = count;
    read(client, line, 255);
    if (sscanf(line, "SET %23s %39s", keys[count], values[count]) == 2) count++, dprintf(client, "OK\n");
    else if (sscanf(line, "GET %23s", key) == 1) {
      while (at-- && strcmp(keys[at], key));
      dprintf(client, "%s\n", at < 0 ? "NOT_FOUND" : values[at]);
    }
    close(client);
  }
}`;

testTraced(
  'secrets with innocent names are in nothing that init, grade, explain and shrink print or write',
  (t) => {
    const secrets = {
      '.env': 'BUILD_TAG=hushA7q2Lw9Zx4Rt',
      'local.sh': 'export COLOUR=hushB5Yg8Js3Fa MIRROR=ftp://u:hushword@db/x',
      'more.sh': 'export FLAVOUR=hushC3Nq8Zr5Tk',
      ring: 'hush-open-sesame\n',
    };
    const folder = writeProject(t, {
      ...secrets,
      '.gitignore': Object.keys(secrets).join('\n'),
      'README.md': '`SET a 1`, `GET a`',
      'kv.c': NODE,
      'cluster.sh':
        '. ./.env; . ./local.sh; . ./more.sh\nfor i in 1 2; do ./kv 700$i $BUILD_TAG "$(cat ring)" "-g$GREETING" & done',
    });
    runShell('git init -q && cc -w -o kv kv.c', folder);
    for (const [line, expected] of [
      ['init', 0],
      [`grade orrery.yaml --seeds 1 --workers 1${IS_SOAK ? '' : ' --rows no-fault,kill,crash-all'}`, 1],
      ['explain orrery.yaml --time 0', 1],
      ['shrink orrery.yaml --time 1s', 0],
    ] as const) {
      const { status, stdout, stderr } = runApplication(line.split(' '), folder, {
        GREETING: 'hushD1Xo9Wi6Ue',
      });
      t.is(status, expected, stdout + stderr);
      t.notRegex(stdout + stderr, /hush|\[31m/);
      // These nodes never agree, so each run would wait for the whole default recovery.
      runShell(`sed -i 's/rounds: 6 }/rounds: 1, failover: 300 }\\nrecovery: 2000/' orrery.yaml`, folder);
    }
    const telling = Object.entries(filesIn(folder)).flatMap(([path, text]) =>
      /hush[-A-Dw]/.test(text) ? path : [],
    );
    t.deepEqual(telling, Object.keys(secrets));
  },
);

const STORE = `const values = {}; require('net').createServer((socket) => socket.on('error', () => {}).on('data', (line) => {
  const [verb, key, value] = line.toString().trim().split(' ');
  socket.write((verb === 'SET' ? (values[key] = value, 'OK') : values[key] ?? 'NOT_FOUND') + '\\n');
})).listen(7000);`;
const SERVICES = 'services: { db: { file: store.js, port: 7000 } }\n';
const PLAIN = `${SERVICES}workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }\n`;
const ROUNDS = `${PLAIN}recovery: 3000\nswarm: { rounds: 1, failover: 300, faults: [kill] }`;

for (const [cause, command, text, message] of [
  [
    'a script with CRLF',
    'run',
    ROUNDS.replace('file: store.js', 'command: ./start.sh'),
    /start.sh has the line ends of Windows/,
  ],
  ['no port', 'run', ROUNDS.replace(', port: 7000', ''), /services.db: it has no port/],
  ['no workload', 'grade', SERVICES, /grade needs a workload/],
  [
    'an escape in single quotes',
    'run',
    ROUNDS.replace('GET {key}', '$&\\r\\n'),
    /YAML\s+needs\s+double\s+quotes/,
  ],
  [
    'a missing file, in YAML with an end marker',
    'grade',
    `${PLAIN.replace('store.js', 'none.js')}...\n`,
    /none.js/,
  ],
  ['a read of all keys', 'run', ROUNDS.replace('GET {key}', 'ALL'), /value: 'kv.\{key\}'/],
  [
    'a preload without rounds',
    'run',
    `${SERVICES}workload: { preload: 9 }\nrecovery: 900`,
    /preload needs timeFrom: ready/,
  ],
  [
    'endless output',
    'replay --until 5 --node db1 --exec yes',
    'services: { db: { command: sleep 9 } }',
    /more than 16 MiB of output/,
  ],
] as const)
  testTraced(`the message names the cause: ${cause}`, (t) => {
    const folder = writeProject(t, {
      'a.yaml': text,
      'store.js': STORE,
      'start.sh': '#!/bin/sh\r\nsleep 9\r\n',
    });
    chmodSync(join(folder, 'start.sh'), 0o755);
    t.regex(runShell(`"$APPLICATION" ${command} a.yaml 2>&1 | tail -n 50`, folder), message);
  });

test('the stack of a finding opens from the working folder, and one host gets no advice on a majority', (t) => {
  const store = STORE.replace('  socket.write', `  require('fs').writeFileSync('last', line);\n$&`);
  const folder = writeProject(t, {
    'found/a.yaml': ROUNDS.replace('store', '../store'),
    'store.js': store,
  });
  t.regex(
    runApplication(['explain', 'found/a.yaml', '--time', '0'], folder).stdout,
    /received\s+at.* store.js:4/s,
  );
  t.regex(
    runApplication(['sweep', 'found/a.yaml', '--seeds', '1', '--workers', '1'], folder).stdout,
    /as\s+faults\s+in\s+swarm$/m,
  );
});

test('a secret that a colour divides is masked in what a program prints and throws', (t) => {
  const fail = String.raw`setTimeout(() => { const text = process.env.A.replace('-', '-\x1b[31m'); console.log(text); throw new Error(text); }, 900);`;
  const folder = writeProject(t, {
    'a.yaml': ROUNDS.replace('port:', 'envFile: .env, port:'),
    'store.js': STORE + fail,
    '.env': 'A=hush-7q2Lw9',
  });
  const printed = runShell('for c in run replay; do "$APPLICATION" $c a.yaml; done 2>&1', folder);
  t.regex(printed, /throws \*\*\*.*prints: \*\*\*/s);
  t.notRegex(printed + Object.values(filesIn(join(folder, 'out'))), /hush|\[31m/);
});

test('the lines that explain quotes keep secrets and passwords of URLs masked, even where a line is cut', (t) => {
  const talk = `for (const length of [0, 150]) console.log('x'.repeat(length), process.env.A);
console.log('y'.repeat(135), 'redis://admin:hunter2hunter2hunter2@db');`;
  const folder = writeProject(t, {
    'a.yaml': ROUNDS.replace('port:', 'envFile: .env, port:'),
    'store.js': STORE + talk,
    '.env': 'A=hush-7q2Lw9-Zk3vB8xQ',
  });
  const { stdout } = runApplication(['explain', 'a.yaml', '--time', '0'], folder);
  t.regex(stdout, /\| +\*\*\*.*\| x+ \*\*\*…/s);
  t.notRegex(stdout, /hush/);
  t.regex(stdout, /admin:\*\*\*…/);
});

test('grade recognizes a single log by its records', (t) => {
  const folder = writeProject(t, { 'mine.conf': 'MAX_NNB: 10\nCRUD_TEST: READ\n' });
  runApplication(['mine.conf'], folder);
  t.regex(runApplication(['grade', '--log', 'dbg.log'], folder).stdout, /graded as read/);
});

if (IS_SOAK)
  testTraced('init quotes the error of a server that dies of its requests', (t) => {
    const folder = writeProject(t, {
      'kv.c': NODE.replace('count++,', 'dprintf(2, "panic: no log\\n"), exit(2),'),
      'cluster.sh': './kv 7001 & ./kv 7002 &',
    });
    runShell('cc -w -o kv kv.c', folder);
    t.regex(
      runApplication(['init'], folder).stdout,
      /no guess of its requests works: kv\d\S* has died: .*panic: no log/,
    );
  });

if (IS_SOAK)
  testTraced('init ends a first response that is endless', (t) => {
    const folder = writeProject(t, {
      'package.json': '{ "scripts": { "start": "node a.js" } }',
      'a.js': `require('http').createServer((_, out) => { const go = () => out.write(Buffer.alloc(1 << 20), go); go(); }).listen(process.env.PORT);`,
    });
    t.regex(runApplication(['init'], folder).stderr, /a response of more than 16 MiB/);
  });
