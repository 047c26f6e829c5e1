/** Commands as an owner runs them: clients, checks, assertions, names, files and limits. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { judgeRun } from '../../../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { runProject, testTraced, writeProject } from '../hosting/run-project.ts';

const APP = {
  'app.js': 'require("node:http").createServer((_, response) => response.end("ok\\n")).listen(80);',
};
const withClient = (command: string, more = '') =>
  `services: { app: { file: app.js, port: 80, aliases: api.pay.example } }\nclients: { user: { command: ${command} } }\n${more}`;
const assertion = (fields: object) =>
  `echo '${JSON.stringify({ antithesis_assert: fields })}' >$ANTITHESIS_SDK_LOCAL_OUTPUT\n`;

testTraced('the status of a client with a command is the verdict', async (t) => {
  const files = { ...APP, 'flow.sh': 'curl -s http://app/ && echo wrong total >&2; exit $1' };
  t.is((await runProject(t, withClient('sh flow.sh 0'), files)).met, 'yes');
  const { met, judged } = await runProject(t, withClient('sh flow.sh 3'), files);
  t.is(met, 'no');
  t.regex(JSON.stringify(judged.rows[0]?.witness), /user1 exited with status 3.*"ok".*"wrong total"/);
});

testTraced('a client with a command that outlasts the end is no pass', async (t) => {
  t.is((await runProject(t, withClient('sleep 5', 'end: 1000'), APP)).met, 'undecided');
});

testTraced('a ready command is repeated on the files of its host until it succeeds', async (t) => {
  const scenario = (check: string) => `services:
  app: { command: sh -c 'sleep 1; touch /tmp/up; exec sleep 1000', ready: { command: ${check} } }`;
  const { tickOf, log } = await runProject(t, scenario('ls /tmp/up'));
  t.true(tickOf('app1 ready') >= 1000 && tickOf('app1 ready') < 1600);
  t.false(log.some((line) => line.includes('prints')));
  await t.throwsAsync(runProject(t, `${scenario('ls /tmp/down')}\ntimeFrom: start\nend: 100`), {
    message: /app1 fails its ready check: exit status 2 \S*ls: cannot access '\/tmp\/down'/,
  });
});

testTraced('a shell asserts with echo, and no line is lost when the file is truncated', async (t) => {
  const lines = [
    {
      assert_type: 'always',
      message: 'stock is left',
      condition: false,
      location: { file: 'a.go', begin_line: 7 },
    },
    { assert_type: 'always', message: 'declared only', condition: false, hit: false },
    { assert_type: 'sometimes', message: 'a retry', condition: false, hit: false },
    { assert_type: 'sometimes', message: 'a sale', condition: true },
  ];
  const files = { ...APP, 'flow.sh': lines.map(assertion).join('') };
  const { met, seen, unreachedGoals } = await runProject(t, withClient('sh flow.sh'), files);
  t.is(met, 'no');
  t.regex(seen, /stock is left: the condition is false \(a.go:7\)/);
  t.deepEqual(unreachedGoals, ['sometimes: declared only', 'sometimes: a retry']);
});

testTraced('reaching an unreachable line fails, and a malformed line is an error', async (t) => {
  const unreachable = { assert_type: 'reachability', message: 'no way', condition: false, must_hit: false };
  const run = (fields: object) =>
    runProject(t, withClient('sh flow.sh'), { ...APP, 'flow.sh': assertion(fields) });
  t.regex((await run(unreachable)).seen, /no way: the condition is false/);
  await t.throwsAsync(run({ assert_type: 'always', message: 'x', condition: 'no' }), {
    message: /invalid assertion \(antithesis_assert.condition/,
  });
});

testTraced('the assertions of the library work in a command, with their lines', async (t) => {
  const run = (line: string) =>
    runProject(t, withClient('node a.mjs'), {
      ...APP,
      'a.mjs': `import { always, eventually } from 'orrery-sim';\nlet done = false;\n${line}\nsetTimeout(() => { done = true; }, 50);`,
    });
  const { seen } = await run("always('sum', true); eventually('done', () => done); always('sum', 1 > 2);");
  t.regex(seen, /sum: the condition is false \(a.mjs:3\)/);
  await t.throwsAsync(run("for (const id of [1, 2]) eventually('never', () => done && id === 1);"), {
    message: /eventually never: the condition never became true \(a.mjs:3\)/,
  });
});

testTraced(
  'a command reaches an alias, and fails at once on another name, which the run lists',
  async (t) => {
    const files = {
      ...APP,
      'flow.sh': 'curl -s http://api.pay.example/; curl -s http://mail.example/; echo $?',
    };
    const { log, tickOf } = await runProject(t, withClient('sh flow.sh'), files);
    t.deepEqual(
      log.filter((line) => line.startsWith('user1 prints')),
      ['user1 prints ok', 'user1 prints 6'],
    );
    t.truthy(log.find((line) => line.includes('user looks up mail.example, which no service has')));
    t.true(tickOf('user1 exited') < 100);
  },
);

testTraced('each host gets its own files and arguments, and the real files stay as they are', async (t) => {
  const scenario = `services:
  node:
    hosts: 2
    prepare: cp conf/node.conf prepared-\${index}
    command: cat prepared-\${index} new/folder/peers
    files: { conf/node.conf: "\${host} \${address}\\n", new/folder/peers: "\${peers}\\n" }
timeFrom: ready`;
  const { log } = await runProject(t, scenario, { 'conf/node.conf': 'real' });
  t.deepEqual(
    log.filter((line) => line.startsWith('node2 prints')),
    ['node2 prints node2 10.0.0.2', 'node2 prints node1,node2', 'node2 prints exits with code 0'],
  );
  const file = writeProject(t, scenario, { 'conf/node.conf': 'real' });
  await runInMacrotask(() => judgeRun(loadTestcase(file).build(1)));
  t.is(readFileSync(join(dirname(file), 'conf/node.conf'), 'utf8'), 'real');
  await t.throwsAsync(runProject(t, 'services: { a: { command: "true", files: { ../x: y } } }'), {
    message: /files: \.\.\/x is not in a folder of the project/,
  });
});

testTraced('the limits of a program can be set', async (t) => {
  const scenario = `services: { a: { command: "sh -c 'i=0; while :; do i=$((i+1)); done'", limits: { cpuSeconds: 1 } } }`;
  await t.throwsAsync(runProject(t, scenario), {
    message: /it went on for 1 seconds.*raise limits\.cpuSeconds/,
  });
});
