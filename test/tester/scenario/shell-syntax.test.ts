import test from 'ava';
import { splitCommand } from '../../../src/systems/process/command-words.ts';
import { adviseOnShell, listShellRemarks } from '../../../src/tester/plan/shell-syntax.ts';
import { fillCommandWords } from '../../../src/tester/services/transports/command.ts';

const suggest = (command: string): string => JSON.parse(/write (".*"), or/.exec(adviseOnShell(command))[1]);

test('an operator, glob or variable gets a line that passes the command to a shell', (t) => {
  for (const command of [
    'rm -f lo*',
    'echo wiping && rm -f log',
    'rm -f $PWD/log',
    `rm "\${DATA}/log"`,
    'rm log.[0-9]',
    'rm log.?',
    'rm ~/log',
    "echo 'a b'>log",
    'kill $(cat pid)',
    "sh -c 'a'; b",
  ]) {
    t.deepEqual(splitCommand(suggest(command)), ['sh', '-c', command]);
    t.is(adviseOnShell(suggest(command)), undefined);
  }
  t.is(suggest('curl http://a/?b=1&c=2 | jq .'), `sh -c 'curl "http://a/?b=1&c=2" | jq .'`);
});

test('quoted words, URLs and placeholders need no shell', (t) => {
  for (const command of [
    "redis-cli keys '*'",
    'find . -exec rm {} \\;',
    'sh -c "rm $PWD/*"',
    'mongosh --eval "f({ $set: 1 })"',
    'curl {host}:80/put?key={key}&value={value}',
    `join \${host} \${peers:{host};}`,
  ])
    t.is(adviseOnShell(command), undefined, command);
});

test("a workload's commands are checked, but not what is typed into a REPL", (t) => {
  const list = (cli: object) => listShellRemarks([{ process: { use: 'workload', cli } }]);
  const read = { send: 'get {key} | tail -1' };
  t.regex(list({ read }).join(), /^in workload\.command\.read, \| needs a shell/);
  t.deepEqual(list({ read, shell: 'repl' }), []);
});

test('a value is quoted in the suggested line, also behind a launcher', (t) => {
  const request = { fillTarget: String, operation: { kind: 'put', key: 'k', value: 'a; $b' } };
  for (const launcher of ['', 'env A=1 '])
    t.is(fillCommandWords(launcher + suggest('echo {value} | put'), request).at(-1), "echo 'a; $b' | put");
});

test('a later line that begins with a program needs a shell, unless it is indented or quoted', (t) => {
  for (const command of [
    'tail -n 1 log\nwc -l log',
    'kvtool a\nkvtool b\n',
    'ls\n./count',
    'ls\n./dump.py',
    'ls\netcdctl get k',
  ])
    t.deepEqual(splitCommand(suggest(command)), ['sh', '-c', command.trim()]);
  t.is(suggest('curl -sf\n  localhost\nls'), "sh -c 'curl -sf localhost\nls'");
  for (const command of [
    'redis-cli\ndbsize',
    'curl\nlocalhost/a',
    'sha256sum\n./data/a',
    'env\n  ls',
    'env \\\nls',
    "sh -c 'ls\nls'",
    'node\n./a.js',
  ])
    t.is(adviseOnShell(command), undefined, command);
});
