/** Real programs on the simulated network: what `tracer/sockets.test.ts` cannot compare with one real machine. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { temporaryFolder } from '../../../cli/application.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { runPrograms } from '../node/run-programs.ts';
import { compile } from './tracer/record-program.ts';
import { traced } from './tracer/traced.ts';

/** Returns a service that runs Python code. */
function python(t: ExecutionContext, code: string): { readonly command: string } {
  const file = join(temporaryFolder(t), 'program.py');
  writeFileSync(file, `import ctypes, errno, os, struct, time\nfrom socket import *\n${code}`);
  return { command: `python3 -S -u ${file}` };
}

function linesOf(host: string, printed: readonly string[]): readonly string[] {
  return printed.filter((line) => line.startsWith(`${host}: `)).map((line) => line.slice(host.length + 2));
}

traced('a real program exchanges datagrams with another host', 'python3 --version', async (t) => {
  const echo = python(
    t,
    `
server = socket(type=SOCK_DGRAM)
server.bind(('', 7946))
data, sender = server.recvfrom(99)
print(data, sender[0])
server.sendto(data.upper(), sender)`,
  );
  const client = `
    import { createSocket } from 'node:dgram';
    createSocket('udp4').on('message', (data, { port }) => console.log(\`\${data}\`, port)).send('hello', 7946, 'echo');`;
  const services = { echo, client: { file: 'client.mjs', start: 100 } };
  const { printed } = await runPrograms(t, { client }, { services, end: 1000 });
  t.deepEqual(linesOf('echo1', printed), ["b'hello' 10.0.0.2", 'exits with code 0']);
  t.deepEqual(linesOf('client1', printed), ['HELLO 7946']);
});

traced('a real program finds the interfaces of its host', 'node --version', async (t) => {
  const list = 'Object.entries(os.networkInterfaces()).map(([name, [{ cidr }]]) => [name, cidr]).join()';
  const services = { app: { command: `${process.execPath} -p "${list}"` } };
  const { printed } = await runPrograms(t, {}, { services, end: 1000 });
  t.deepEqual(printed, ['app1: lo,127.0.0.1/8,eth0,10.0.0.1/8', 'app1: exits with code 0']);
});

traced('an unknown name fails at once, though no name server answers', 'python3 --version', async (t) => {
  const app = python(
    t,
    `
try: getaddrinfo('nowhere.invalid', 80)
except gaierror: print('unknown')
resolver = socket(type=SOCK_DGRAM)
resolver.connect(('10.9.9.9', 53))
resolver.send(b'x')
try: resolver.recv(1)
except ConnectionRefusedError: print('refused')`,
  );
  const { printed } = await runPrograms(t, {}, { services: { app }, end: 1000 });
  t.deepEqual(linesOf('app1', printed), [
    'app looks up nowhere.invalid, which no service has; to stand in for it, give a service aliases: [nowhere.invalid]',
    'unknown',
    'refused',
    'exits with code 0',
  ]);
});

/** The title, what the program does once it is connected, and after how many seconds it gives up. */
const DEAD_PEERS = [
  [
    'keep-alive',
    `for name, value in ((TCP_KEEPIDLE, 3), (TCP_KEEPINTVL, 2), (TCP_KEEPCNT, 4)): peer.setsockopt(SOL_TCP, name, value)
peer.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1)`,
    3 + 2 * 4,
  ],
  [
    'TCP_USER_TIMEOUT',
    `peer.setsockopt(SOL_TCP, TCP_USER_TIMEOUT, 5000); time.sleep(2); peer.send(b'x')`,
    2 + 5,
  ],
] as const;

for (const [title, code, seconds] of DEAD_PEERS)
  traced(`a real program finds a dead peer by ${title}`, 'python3 --version', async (t) => {
    const app = python(
      t,
      `
peer = create_server(('', 80)).accept()[0]
start = time.time()
${code}
try: peer.recv(1)
except OSError as error: print(errno.errorcode[error.errno], round(time.time() - start))`,
    );
    const client = `import { connect } from 'node:net'; connect(80, 'app');`;
    const services = { app, client: { file: 'client.mjs', start: 100 } };
    const faults = [{ at: 1000, crash: 'client1' }];
    const { printed } = await runPrograms(t, { client }, { services, faults, end: 30_000 });
    t.deepEqual(linesOf('app1', printed), [`ETIMEDOUT ${seconds}`, 'exits with code 0']);
  });

traced('what a real program writes just before it exits arrives', 'python3 --version', async (t) => {
  const app = python(t, `peer = create_server(('', 80)).accept()[0]\npeer.send(b'last words')\nos._exit(0)`);
  const client = `import { connect } from 'node:net'; connect(80, 'app').on('data', (data) => console.log(\`\${data}\`));`;
  const services = { app, client: { file: 'client.mjs', start: 100 } };
  const { printed } = await runPrograms(t, { client }, { services, end: 1000 });
  t.deepEqual(linesOf('client1', printed), ['last words']);
});

traced('no datagram of a real program reaches a socket of the machine', 'python3 --version', async (t) => {
  const path = join(temporaryFolder(t), 'socket');
  const names = `['${path}', '\\0${path}']`;
  // Counts what has arrived once its input ends.
  const witness = spawn('python3', [
    '-uc',
    `
import select, socket, sys
sockets = [socket.socket(family, socket.SOCK_DGRAM) for family in (socket.AF_UNIX, socket.AF_UNIX, socket.AF_INET)]
for one, name in zip(sockets, ${names} + [('127.0.0.1', 0)]): one.bind(name)
print(sockets[2].getsockname()[1])
sys.stdin.read()
print(len(select.select(sockets, [], [], 0)[0]))`,
  ]);
  t.teardown(() => witness.kill());
  const [port] = await once(witness.stdout, 'data');
  const app = python(
    t,
    `
one = socket(AF_UNIX, SOCK_DGRAM)
def sendmmsg(name):
    address = ctypes.create_string_buffer(struct.pack('H', AF_UNIX) + name.encode())
    header = ctypes.create_string_buffer(struct.pack('PI', ctypes.addressof(address), 2 + len(name)), 64)
    if ctypes.CDLL(None, use_errno=True).sendmmsg(one.fileno(), header, 1, 0) < 0: raise OSError(ctypes.get_errno(), '')
for name in ${names}:
    for send in (lambda name: one.sendto(b'x', name), lambda name: one.sendmsg([b'x'], [], 0, name), sendmmsg, one.connect):
        try: send(name)
        except OSError as error: print(errno.errorcode[error.errno])
print(socket(type=SOCK_DGRAM).sendto(b'x', ('127.0.0.1', ${Number(`${port}`)})))`,
  );
  const { printed } = await runPrograms(t, {}, { services: { app }, end: 1000 });
  const refusals = ['ENOENT', 'ECONNREFUSED'].flatMap((code) => [code, code, code, code]);
  t.deepEqual(linesOf('app1', printed), [...refusals, '1', 'exits with code 0']);
  witness.stdin.end();
  t.is(Number(`${await once(witness.stdout, 'data')}`), 0);
});

traced(
  'a real program runs in a default container, with a warning',
  'python3 --version && cc --version',
  (t) => {
    const folder = compile('sh', '-c', 'cc -o "$OUT/container" like-a-container.c');
    const app = python(
      t,
      `
server = create_server(('', 80))
create_connection(('127.0.0.1', 80)).send(b'x')
assert server.accept()[0].recv(1) == b'x'
try: server.setsockopt(SOL_SOCKET, SO_RCVLOWAT, 2)
except OSError: pass`,
    );
    const client = `import { always } from 'orrery-sim'; always('it runs', true);`;
    const scenario = {
      title: 'container',
      services: { app },
      clients: { client: { file: 'client.mjs' } },
      end: 1000,
    };
    writeFileSync(join(folder, 'client.mjs'), client);
    writeFileSync(join(folder, 'run.json'), JSON.stringify(scenario));
    const { status, stdout, stderr } = spawnSync(
      './container',
      [join(repositoryRoot, 'Application'), 'run.json'],
      {
        cwd: folder,
        encoding: 'utf8',
      },
    );
    t.is(status, 0, `${stdout}${stderr}`);
    const output = `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
    t.regex(output, /app1 runs with random addresses.* --security-opt seccomp=unconfined/);
    t.regex(output, /app1 sets socket option 18 of level 1, which is not simulated/);
  },
);
