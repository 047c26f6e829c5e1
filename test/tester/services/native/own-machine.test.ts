import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runPrograms } from '../node/run-programs.ts';
import { traced } from './tracer/traced.ts';

const PROGRAM = `
import os, pwd, signal, socket, sys
from multiprocessing import shared_memory

print('user', os.getuid(), pwd.getpwuid(os.getuid()).pw_name, os.stat('.').st_uid)

def error_of(call, *ids):
    try:
        return call(*ids) or 0
    except OSError as error:
        return error.errno

print('own ids', error_of(os.setuid, 1000), error_of(os.setregid, -1, 1000), error_of(os.setresuid, 1000, -1, 1000))
print('other ids', error_of(os.setgid, 0), error_of(os.setreuid, -1, 0), error_of(os.setresgid, -1, -1, 0), error_of(os.setgroups, []))
print('still', os.getresuid(), os.getgroups(), len(open(sys.argv[0]).read()) > 0)

path = sys.argv[1]
server = socket.socket(socket.AF_UNIX)
server.bind(path)
server.listen()
client = socket.socket(socket.AF_UNIX)
client.connect(path)
client.sendall(b'hello')
print('socket', server.accept()[0].recv(99).decode())

memory = shared_memory.SharedMemory('orrery-test', create=True, size=64)
sys.stdout.flush()
if os.fork() == 0:
    same = shared_memory.SharedMemory('orrery-test')
    same.buf[0] = 7
    os._exit(0)
os.wait()
print('memory', memory.buf[0], os.path.exists('/dev/shm/orrery-test'))
sys.stdout.flush()
signal.pause()
`;

traced(
  'a server is an ordinary user, with sockets and shared memory of its own',
  'python3 --version',
  async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-server-'));
    t.teardown(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'program.py'), PROGRAM);
    const path = join(folder, 'socket');
    const command = `python3 ${join(folder, 'program.py')} ${path}`;
    const { printed } = await runPrograms(
      t,
      { client: '' },
      // Two hosts do not meet, though both have the same names.
      { services: { server: { command, hosts: 2 } }, end: 1000 },
    );
    const lines = [
      'user 1000 user 1000',
      'own ids 0 0 0',
      'other ids 1 1 1 1',
      'still (1000, 1000, 1000) [] True',
      'socket hello',
      'memory 7 True',
    ];
    t.deepEqual(
      printed.filter((line) => line.startsWith('server')),
      [1, 2].flatMap((host) => lines.map((line) => `server${host}: ${line}`)),
    );
    t.false(existsSync(path) || existsSync('/dev/shm/orrery-test'));
  },
);
