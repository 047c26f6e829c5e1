import { execFileSync } from 'node:child_process';
import test from 'ava';
import { fillCommandWords } from '../../../../src/tester/services/transports/command.ts';
import { loadCluster, runCluster } from '../hosting/small-cluster.ts';
import { testWith } from '../servers/installed.ts';
import { checkBothVerdicts, formatScenario, formatServer, PLAIN, REQUESTS } from './line-store.ts';

/** Follows the leader, and exits with 0 whatever happens. */
const CLIENT = `host=$1; shift
for attempt in 1 2; do
  echo "connecting to $host" >&2
  exec 3<>/dev/tcp/$host/80 && echo "$*" >&3 && read -r response <&3
  [[ $response == ask* ]] || break
  echo 'error: not the leader' >&2; host=db1
done
echo "$response"`;
const COMMANDS =
  "command: { put: 'bash cli.sh {host} SET {key} {value}', read: 'bash cli.sh {host} GET {key}' }";
const FILES = { 'store.js': formatServer(PLAIN), 'cli.sh': CLIENT };

testWith(
  ['bash'],
  'a client that follows the leader and reports its progress gives true verdicts',
  async (t) => {
    await checkBothVerdicts(t, COMMANDS, FILES);
  },
);

testWith(
  ['bash'],
  'a write that the client repeats may take effect twice, at the host that the traffic shows',
  async (t) => {
    const client = `${CLIENT.replace('|| break', '|| { [[ $1$attempt == SET1 ]] || break; read -t 0.25; }')}`;
    const text = formatScenario(`keys: 1, timeout: 2000, clients: 6, ${COMMANDS}`).replace(
      'once: 1/2',
      'once: 1/4',
    );
    const { unmet, judged } = await runCluster(t, text, { ...FILES, 'cli.sh': client });
    t.is(unmet, '');
    t.regex(judged.rows.find(({ checker }) => checker === 'convergence').seen, /served by 1 of 2 hosts/);
  },
);

testWith(
  ['python3'],
  'a REPL gets a terminal, and is started anew when it has lost its connection',
  async (t) => {
    const repl = `import socket, sys, time
assert sys.stdin.isatty() and sys.stdout.isatty()
time.sleep(0.5)
server = socket.create_connection((sys.argv[1], 80)).makefile('rw')
print('Welcome')
while True:
    line = input('\\x1b[1m' + sys.argv[1] + '>\\x1b[0m ')
    try: print(line, file=server, flush=True); print(server.readline().strip())
    except OSError: print('lost')`;
    const workload = `timeout: 1000, command: { shell: 'python3 -S repl.py {host}', ${REQUESTS} }`;
    const learned = await checkBothVerdicts(
      t,
      workload,
      { ...FILES, 'repl.py': repl },
      { hosts: 1, delay: 1000 },
    );
    t.deepEqual(learned.framing, { greeting: 2, prompt: '*>', end: 'prompt' });
  },
);

testWith(['bash'], 'a client that talks to no host proves nothing', async (t) => {
  const client = '[[ $2 == SET ]] && echo $4 >$3 && echo OK || cat $3';
  const { scenario } = await runCluster(t, formatScenario(COMMANDS, { hosts: 1 }), {
    ...FILES,
    'cli.sh': client,
  });
  t.regex(scenario.baseline.obstacle.evidence[0], /gets no response from any host \(OK\)/);
});

testWith(['bash'], 'a missing client is reported before any run', (t) => {
  const text = formatScenario(COMMANDS.replace("read: 'bash", "read: './nowhere"));
  t.throws(() => loadCluster(t, text, FILES), { message: /workload.command.read: .*no such program/ });
});

test('a value stays text in the words of a command, and in the script of a shell', (t) => {
  const value = `a 'b' "c" $(echo d) {key}`;
  const print = (template: string) => {
    const [program, ...args] = fillCommandWords(template, {
      fillTarget: String,
      operation: { kind: 'put', key: 'k', value },
    });
    return String(execFileSync(program, args));
  };
  t.is(print('printf %s {value}'), value);
  t.is(print(`sh -c 'printf %s {value} "{value}"'`), value + value);
  t.is(print(`sh -c "printf %s '{value}'"`), value);
});

testWith(
  ['bash'],
  'clients that run at the same time reach a server of UDP from ports of their own',
  async (t) => {
    const store = `const values = new Map(), socket = require('node:dgram').createSocket('udp4').on('message', (text, { port, address }) => {
    const [verb, key, value] = String(text).trim().split(' ');
    socket.send((verb === 'SET' ? values.set(key, value) && 'OK' : values.get(key) ?? 'NONE') + '\\n', port, address);
  }).bind(80);`;
    const files = {
      'store.js': store,
      'cli.sh': 'exec 3<>/dev/udp/$1/80; shift; echo "$*" >&3; exec head -n 1 <&3',
    };
    const { unmet, tested } = await runCluster(
      t,
      formatScenario(COMMANDS, { hosts: 1 }).replace('kill', 'pause'),
      files,
    );
    t.is(unmet, '');
    t.true(tested.writesReadBack > 10);
  },
);
