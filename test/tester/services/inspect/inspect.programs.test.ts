import { execSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { runApplication } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { IS_SOAK } from '../../../soak.ts';
import { TRACER } from '../../tracer.ts';
import { writeProject } from '../hosting/run-project.ts';
import { CLUSTER_FILES, formatCluster } from '../hosting/small-cluster.ts';
import { FORGETFUL_STORES } from './forgetful-stores.ts';

type Source = keyof typeof FORGETFUL_STORES;

const GO = 'CGO_ENABLED=0 go build -o store store.go';
const CC = 'cc -g -w -pthread -o store store.c';

function createProject(t: ExecutionContext, program: string, build = 'true') {
  const format = (env: string, faults = '') => `services: { db: { ${program}, port: 80, env: { ${env} } } }
timeFrom: ready
network: { reads: whole }
workload: { adapter: client.js, clients: 1, once: 1, reads: 1/4, every: 100 }
faults: [${faults}]
heal: 800
recovery: 600
baseline: { answering: 1, reading: 1, writing: 1, overwrites: false, lags: false, denying: 0 }`;
  const folder = dirname(
    writeProject(t, format(''), {
      ...CLUSTER_FILES,
      ...FORGETFUL_STORES,
      'hangs.yaml': format('HANGS: 1'),
      'crashes.yaml': format('CRASHES: 1', '{ at: 300, kill: db1, until: 400 }'),
      'down.yaml': format('', '{ at: 300, crash: db1, until: 400 }'),
    }),
  );
  execSync(build, { cwd: folder });
  return {
    folder,
    run: (words: string, ...more: readonly string[]) =>
      runApplication([...words.split(' '), ...more], folder),
  };
}

/** Matches the stack under a title, if it has the line on which that function is defined. */
function matchStack(title: string, source: Source, name: string): RegExp {
  const line = 1 + FORGETFUL_STORES[source].split('\n').findIndex((text) => text.includes(`${name}(`));
  return new RegExp(`${title}\n(?: {4}.*\n)* {6}.*${source}:${line}\\b`);
}

for (const [source, program, tools, build] of [
  ['store.c', 'command: ./store', ['gdb', 'cc'], CC],
  // In the normal suite, test/tester/services/hosting/busy reads a stack of Rust.
  ...(IS_SOAK ? ([['store.rs', 'command: ./store', ['gdb', 'rustc'], 'rustc -g store.rs']] as const) : []),
  ['store.go', 'command: ./store', ['gdb', 'go'], GO],
  ['store.py', 'command: /usr/bin/python3 store.py', ['python3']],
  ['store.js', 'command: node store.js', []],
  ['store.js', 'file: store.js', []],
] as const)
  needs(TRACER, ...tools).test(`explain shows the source lines of ${source} with ${program}`, (t) => {
    const { run } = createProject(t, program, build);
    const { stdout } = run('explain orrery.yaml --time 0');
    t.regex(stdout, matchStack('at the acknowledgement', source, 'acknowledge'));
    t.regex(stdout, matchStack('at the loss', source, 'compact'));
    if (source === 'store.js') return;
    const hang = run('explain hangs.yaml --time 0').stdout;
    t.regex(hang, /1\. .* the last success: .*2\. .* the first error: .*3\. .* the last of \d+ errors/s);
    t.regex(hang, matchStack('does not respond', source, 'deadlock'));
  });

needs(TRACER).test('explain reads no further stack once its time is over, and says so', (t) => {
  const { stdout } = createProject(t, 'file: store.js').run('explain orrery.yaml --time 1ms');
  t.regex(stdout, /out of time; to see more stacks, raise --time/);
  t.notRegex(stdout, /the stack of .*the stack of /s);
});

needs(TRACER, 'gdb', 'cc').test(
  'the printed commands save a step, and open a core with all threads and variables',
  (t) => {
    const { folder, run } = createProject(
      t,
      `command: ./store, prepare: cp built store`,
      `${CC} && mv store built`,
    );
    const [command = '', saved = ''] = /replay .* --save (\S+)/.exec(run('orrery.yaml').stdout) ?? [];
    const { stdout, stderr } = run(command);
    t.regex(stderr, /secrets are not masked/);
    t.is(statSync(join(folder, saved)).mode & 0o777, 0o700);
    t.regex(
      readFileSync(join(folder, saved, 'files/srv/data'), 'utf8'),
      /^\{"key":"k\d+","value":"\w+"\}\n$/,
    );
    t.false(existsSync(join(folder, saved, 'after-power-failure/srv/data')));
    const debug = `${/gdb .*/.exec(stdout)} -batch -ex 'thread apply all -ascending bt' -ex 'print count'`;
    t.regex(
      `${execSync(debug, { cwd: folder, stdio: 'pipe' })}`,
      /compact \(file=\d+\) at store\.c:8.* idle .*\$1 = [1-9]/s,
    );
    t.regex(run(command).stderr, /is not empty/);
  },
);

needs(TRACER, 'gdb', 'cc').test('a start that fails by a signal shows the line of that signal', (t) => {
  const { stdout } = createProject(t, 'command: ./store', CC).run('explain crashes.yaml --time 0');
  t.regex(stdout, /at the exit\n +main \(store\.c:13\)/);
});

needs(TRACER, 'gdb', 'cc').test('the stacks of a hanging host leave out those of earlier hosts', (t) => {
  const { folder, run } = createProject(t, 'command: ./store, hosts: 2', CC);
  const file = join(folder, 'hangs.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('clients: 1', 'clients: 2'));
  const { stdout } = run('explain hangs.yaml --time 0 --checker recovery');
  t.regex(stdout, /the stacks of db\d.* deadlock .*the stacks of db\d.*\n +the same as above/s);
  t.is(stdout.match(/ idle /g)?.length, 1);
});

needs(TRACER, 'cc').test(
  'a command runs on the host at its moment, while clients and later faults wait',
  (t) => {
    const { run } = createProject(t, 'command: ./store', CC);
    const exec = (tick: number, line: string) =>
      run(`replay down.yaml --node db1 --until ${tick} --exec`, line);
    t.like(exec(250, "echo 'my own' >data; date +%1N; sleep 1; cat data; hostname"), {
      status: 0,
      stdout: '2\nmy own\ndb1\n',
    });
    t.like(exec(250, 'echo so far; exit 7'), { status: 1, stdout: 'so far\n' });
    t.regex(exec(250, 'sleep 99').stderr, /did not end within 30 simulated seconds/);
    t.regex(exec(350, 'true').stderr, /db1 has no power at 350 ms/);
  },
);

needs(TRACER).test('a saved host keeps its empty folders and its holes, and Git ignores it', (t) => {
  const command = 'mkdir empty; truncate -s 9M wal; echo x >>wal; sync; sleep 9';
  const folder = dirname(
    writeProject(t, `services: { db: { command: "sh -c '${command}'" } }\nend: 500`, {}),
  );
  t.is(
    runApplication('replay orrery.yaml --until 400 --node db1 --save moment'.split(' '), folder).status,
    0,
  );
  for (const view of ['files', 'after-power-failure']) {
    const locate = (name: string) => join(folder, 'moment', view, 'srv', name);
    t.true(existsSync(locate('empty')));
    t.true(statSync(locate('wal')).blocks < 1000);
    t.is(`${readFileSync(locate('wal')).subarray(9 << 20)}`, 'x\n');
  }
  t.notRegex(`${execSync('git init -q && git status -s', { cwd: folder })}`, /moment/);
});

needs(TRACER, 'python3').test(
  'explain shows the code behind a stale read, a refusal and a failed start',
  (t) => {
    const store = `import json, os, socket, threading
def load(): json.loads('')
def elect(): threading.Event().wait()
bug = os.path.exists('started') and os.environ['BUG']; open('started', 'w')
if bug == 'start': load()
threading.Thread(target=elect).start()
server = socket.create_server(('', 80))
while True:
    client, _ = server.accept(); client.makefile().readline()
    client.sendall(b'{"error": "no leader"}' if bug == 'refusal' else b'{}'); client.close()`;
    const explain = (bug: string) => {
      const text = `services: { db: { command: /usr/bin/python3 store.py, port: 80, env: { BUG: ${bug} } } }
timeFrom: ready
workload: { adapter: client.js, clients: 1, once: 1, every: 50 }
faults: [{ at: 500, kill: db1, until: 550 }]
recovery: 600
baseline: false`;
      const folder = dirname(writeProject(t, text, { ...CLUSTER_FILES, 'store.py': store }));
      const checker = bug === 'read' ? 'acknowledged-writes' : 'recovery';
      return runApplication(['explain', 'orrery.yaml', '--time', '0', '--checker', checker], folder).stdout;
    };
    t.regex(explain('read'), /acknowledgement\n +store\.py:10\n\n.*at the read\n +the same as above\n/);
    t.regex(
      explain('refusal'),
      /the first error.*ECONNREFUSED.*the last of.*no\s+leader.*which does not serve.*store\.py:3\n/s,
    );
    t.regex(explain('start'), /line 2, in load\n.*JSONDecodeError/);
  },
);

test('after a power failure, explain shows the stack of the write that was not synced', (t) => {
  const text = `${formatCluster('NO_SYNC: db1 db2 db3')}\nbaseline: false`;
  const folder = dirname(writeProject(t, text, CLUSTER_FILES));
  const line = 1 + CLUSTER_FILES['store.js'].split('\n').findIndex((code) => code.includes('writeSync(log'));
  t.regex(
    runApplication(['explain', 'orrery.yaml', '--time', '0'], folder).stdout,
    new RegExp(`db1 at the write that is lost\n.*store.js:${line}\\b`),
  );
});

test('a service inside the simulator has files to save, and no shell', (t) => {
  const folder = dirname(writeProject(t, `${formatCluster('NO_SYNC: db1')}\nbaseline: false`, CLUSTER_FILES));
  const replay = (words: string) => runApplication(['replay', 'orrery.yaml', ...words.split(' ')], folder);
  t.is(replay('--until 900 --node db1 --save moment').status, 0);
  const read = (view: string) => readFileSync(join(folder, 'moment', view, 'srv/data.log'), 'utf8');
  t.regex(read('files'), /"k\d+"/);
  t.is(read('after-power-failure'), '');
  t.regex(replay('--node db1 --exec ls').stderr, /needs a host with real programs/);
  t.regex(replay('--save other').stderr, /name a host with --node/);
  t.regex(replay('--step 99').stderr, /--step is 99; allowed: 1 to \d+/);
});

needs(TRACER, 'python3').test('explain says so if the hook for stacks changes the run', (t) => {
  const { folder, run } = createProject(t, 'command: /usr/bin/python3 store.py');
  const delay = "import sys, time; time.sleep(0.05 * ('ctypes' in sys.modules))";
  writeFileSync(
    join(folder, 'store.py'),
    FORGETFUL_STORES['store.py'].replace('        client, _ =', `        ${delay}\n$&`),
  );
  t.regex(
    run('explain orrery.yaml --time 0').stdout,
    /no stack could be read; the hook .* changes the timing/,
  );
});

needs(TRACER, 'gdb', 'cc').test('a death during the start has its stack, in explain and in init', (t) => {
  const source =
    '#include <unistd.h>\nvoid resume(int *volatile p) { *p = 1; }\nint main() { usleep(9); resume(0); }';
  const text = 'services: { db: { command: ./dies, port: 80 } }\nworkload: {}\nswarm: { rounds: 1 }';
  const folder = dirname(writeProject(t, text, { 'dies.c': source }));
  execSync('cc -g -o dies dies.c', { cwd: folder });
  for (const words of ['explain orrery.yaml', 'init --continue'])
    t.regex(runApplication(words.split(' '), folder).stdout, /db1 at the exit\n +resume \(dies\.c:2\)/);
});

/** It syncs the name of `current`, but not its bytes, and then replaces that file. */
const REPLACING_STORE = `import os, socket
if not os.path.exists('current'):
    with open('current', 'w') as file: file.write('log-1')
print('the pointer is', repr(open('current').read()))
os.fsync(os.open('.', os.O_RDONLY))
with open('next', 'w') as file: file.write('log-1'), file.flush(), os.fsync(file)
os.rename('next', 'current')
server, values = socket.create_server(('', 80)), {}
while True:
    with server.accept()[0] as client:
        key, *value = client.recv(99).decode().split() or ['']
        if value: values[key] = value[0]
        client.send((('OK' if value else values.get(key, 'not found')) + '\\n').encode())`;

needs(TRACER, 'python3').test(
  "explain names a replaced file, and quotes Python's prints or says that there are none",
  (t) => {
    const explain = (env, rest = '') => {
      const text = `services: { db: { command: /usr/bin/python3 store.py, port: 80, env: { ${env} } } }
workload: { tcp: { put: '{key} {value}', read: '{key}' }, clients: 1, once: 1, connections: new }
recovery: 1000
timeFrom: ready
heal: 400
faults: [{ at: 150, crash: all, unsynced: lost, until: 200 }]
${rest}`;
      const folder = dirname(writeProject(t, text, { 'store.py': REPLACING_STORE }));
      return runApplication(['explain', 'orrery.yaml', '--time', '0'], folder).stdout;
    };
    t.regex(explain(''), /5 bytes of the replaced\s+current.*\| the pointer is ''/s);
    t.regex(explain("PYTHONUNBUFFERED: ''"), /db1 printed nothing; .* buffer/);
  },
);
