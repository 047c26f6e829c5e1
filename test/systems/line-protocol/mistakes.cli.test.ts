import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { follow } from '../../cli/follow.ts';
import { needs } from '../../needs.ts';
import { formatNode, writeFolder } from './python-node.ts';

const SHORT_DEADLINE = { ORRERY_EVENT_SECONDS: '1' };

for (const [mistake, statement, message] of [
  ['an exception', '{}[3]', /^node 1, tick 3: KeyError: 3 \(node\.py:8\); fix/],
  ['a syntax error', 'x = = 1', /^node\.py: .*SyntaxError.*node\.py", line 8/s],
  ['a signal', 'os.kill(os.getpid(), 11)', /tick 3: .*with signal 11, SIGSEGV; look for/],
  ['an early exit', 'sys.exit()', /exit status 0; a node must answer events until its input ends/],
  ['an exit status that is no signal', 'os._exit(255)', /with exit status 255; fix/],
  [
    'a print without its line break',
    `print('debug @{"call":"done"}')`,
    /it wrote debug @\{"call".*end each print with a line break/,
  ],
  ['a long line', 'print("x" * 5_000_000)', /a line of more than 4 MiB/],
  ['endless prints', 'while True: print("x" * 9999)', /more than 16 MiB/],
  ['a flood', 'node.send(3 - node.id, 0)', /flood.*each message causes several more/],
  ['a number as a key', 'node.send(2, [{1: 2}])', /the key 1 into a text.*node\.py:8/],
  ['a number that JSON would round', 'node.send(2, [2**60 + 1])', /beyond 2\^53 as a text/],
  ['an ID that is a text', 'node.joined("2")', /"member" must be a number, and this is a text/],
  ['a line that is no JSON', 'print("@{oops")', /it wrote @\{oops; write one JSON object/],
  ['a second done', `node.set_timer("t", 1); print('@{"call":"done"}')`, /a second done/],
  ['an unknown call', `print('@{"call":"save"}')`, /allowed in "call": send, /],
] as const)
  needs('python3').test(`${mistake} in a Python node gets advice`, async (t) => {
    const folder = writeFolder(t, { 'node.py': formatNode(statement) });
    const { status, stderr } = await follow(['small.yaml', '--protocol', 'node.py'], folder);
    t.is(status, mistake === 'a syntax error' ? 3 : 1);
    t.regex(stderr, message);
  });

needs('python3').test('an endless loop is located, and its prints are kept', async (t) => {
  const folder = writeFolder(t, { 'node.py': formatNode('print("looping")\n        while True: pass') });
  const environment = { ORRERY_EVENT_SECONDS: '2' };
  const { stderr } = await follow(['small.yaml', '--protocol', 'node.py'], folder, environment);
  t.regex(stderr, /tick 3: .*endless loop.*not flushed.*ORRERY_EVENT_SECONDS=0.*node\.py", line 9/s);
  t.regex(readFileSync(join(folder, 'dbg.log'), 'utf8'), /\[3\] looping\n/);
});

needs('python3').test('a node that sleeps in each tick is told to set a timer', async (t) => {
  const folder = writeFolder(t, {
    'node.py': formatNode('node.id == 1 and time.sleep(0.5); node.set_timer("t", 1)'),
  });
  const environment = { ORRERY_EVENT_SECONDS: '2' };
  const { stderr } = await follow(['small.yaml', '--protocol', 'node.py'], folder, environment);
  t.regex(stderr, /more than 500 ms; do not sleep.*ORRERY_EVENT_SECONDS=0/);
});

const HELLO = `echo '@{"call":"done","version":1}'`;

for (const [mistake, name, text, message] of [
  ['a missing interpreter', 'node', '#!/no/such/interpreter\n', /install the interpreter/],
  ['the line ends of Windows', 'node', '#!/bin/sh\r\n', /dos2unix/],
  ['a source file', 'node.cpp', 'int main() {}', /compile it and pass the executable/],
  [
    'the form of a class file',
    'Node.class',
    '\0',
    /or a \.jar; to make one, run: .* jar cfe node\.jar Node /,
  ],
  [
    'no first line #!',
    'node',
    'exec java -cp . Node\n',
    /begin it with .*#!\/bin\/sh, and run chmod \+x node/,
  ],
  ['an extension and no #!', 'node.rb', 'puts 1\n', /begin it with .*#!\/bin\/sh/],
  ['an exit at hello', 'node', '#!/bin/sh\nexit 1\n', /hello.*\n.*Maelstrom, use .* maelstrom test/],
  ['another version', 'node', `#!/bin/sh\n${HELLO.replace('1', '2')}`, /the version 2; allowed/],
  ['silence that ignores SIGABRT', 'node', `#!/bin/sh\ntrap '' ABRT; cat >/dev/null`, /not flushed/],
] as const)
  test(`a program with ${mistake} is refused with advice`, async (t) => {
    const folder = writeFolder(t, { [name]: text });
    const { status, stderr } = await follow(['small.yaml', '--protocol', name], folder, SHORT_DEADLINE);
    t.is(status, 3);
    t.regex(stderr, message);
  });

needs('javac').test(
  'a .jar that is made as advised runs, and a second done for hello does no harm',
  async (t) => {
    const folder = writeFolder(t, {
      'a.yaml': '{ title: a, profile: classic, cluster: { nodes: 1 }, end: 5 }',
      'Node.java': `class Node { public static void main(String[] args) throws Exception {
      var input = new java.io.BufferedReader(new java.io.InputStreamReader(System.in));
      var done = "@{\\"call\\":\\"done\\",\\"version\\":1}\\n";
      for (String line; (line = input.readLine()) != null; ) System.out.print(line.contains("hello") ? done + done : "in Java\\n" + done);
    } }`,
    });
    const { stderr } = await follow(['a.yaml', '--protocol', 'Node.java'], folder);
    execSync(/javac .* \./.exec(stderr)?.[0] ?? 'false', { cwd: folder });
    t.is((await follow(['a.yaml', '--protocol', 'node.jar'], folder)).stderr, '');
    t.regex(readFileSync(join(folder, 'dbg.log'), 'utf8'), /\[0\] in Java\n/);
  },
);

test('the deadline can be lifted, and the number of processes is limited', async (t) => {
  const folder = writeFolder(t, { node: `#!/bin/sh\nread -r _; sleep 0.6; ${HELLO}` });
  const run = (seconds: string) =>
    follow('read.conf --protocol node --set nodes=101'.split(' '), folder, { ORRERY_EVENT_SECONDS: seconds });
  t.regex((await run('0')).stderr, /has 101 nodes, but each node of node is a process; allowed: at most 100/);
  t.regex((await run('1m')).stderr, /ORRERY_EVENT_SECONDS is 1m; set it to a whole number/);
});

test('an executable JavaScript file is still bundled', async (t) => {
  for (const name of ['node.js', 'mine']) {
    const folder = writeFolder(t, { [name]: '#!/usr/bin/env node\nexport default () => null.x;' });
    t.regex((await follow(['small.yaml', '--protocol', name], folder)).stderr, /tick 0.*(node\.js|mine):2/);
  }
});
