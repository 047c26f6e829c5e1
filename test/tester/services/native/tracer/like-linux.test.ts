/** What supervisors and start scripts ask their host, compared with the answers of the real kernel. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { needs, succeeds } from '../../../../needs.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { TRACER } from '../../../tracer.ts';
import { createFiles, runIn } from '../files/run-command.ts';

function runOnLinux(command: string, cwd: string): readonly string[] {
  return execFileSync('sh', ['-c', command], { cwd, encoding: 'utf8', timeout: 60_000 })
    .split('\n')
    .slice(0, -1);
}

needs(TRACER, 'python3').test('/proc describes the life of a process as on Linux', async (t) => {
  const folder = join(repositoryRoot, 'test/tester/services/native/tracer/programs');
  const command = '/usr/bin/python3 -S proc-stat.py';
  const { lines } = await runIn(folder, { services: { app: { command, start: 60_000 } }, end: 61_000 });
  t.is(lines.length, 7);
  t.deepEqual(lines, runOnLinux(command, folder));
});

needs(TRACER).test('an orphan is a child of init, and leaves /proc when it ends', async (t) => {
  const script = `id=$(sleep 0.2 >/dev/null & echo $!); sleep 0.1; cut -d ' ' -f 3,4 /proc/$id/stat
    sleep 0.2; test -e /proc/$id || echo gone`;
  const { lines } = await runIn(createFiles(t, { script }), { services: { app: { command: 'sh script' } } });
  t.deepEqual(lines, ['S 1', 'gone']);
});

/** Gives a private network namespace the interfaces of the first host. */
const NETWORK = `set -e; ip link add eth0 type veth peer name peer; for name in lo peer eth0; do ip link set $name up; done
  ip addr add 10.0.0.1/8 dev eth0; ip route add default via 10.255.255.254; sh queries`;
const QUERIES = `{
  ip -4 addr show eth0 | grep inet; ip -4 -o addr show dev lo; ip addr show eth1; ip link show eth0 | grep -o 'mtu [0-9]*'
  for target in 10.0.0.2 10.0.0.1 127.0.0.1 192.0.2.1 1; do ip route get $target; done
  ip route; ip route show default; cat /proc/net/route; head -n 3 /proc/net/dev; hostname -I
} 2>&1 | sed 's/uid [0-9]*/uid/; s/ linkdown//; s/\\\\ *valid_lft.*//; s/ *$//'`;

needs(TRACER, succeeds('unshare -rn ip link add eth0 type veth', 'ip and network namespaces')).test(
  'ip prints the addresses and routes as on Linux',
  async (t) => {
    const folder = createFiles(t, { network: NETWORK, queries: QUERIES });
    const { lines } = await runIn(folder, { services: { app: { command: 'sh queries' } } });
    t.true(lines.includes('10.0.0.2 dev eth0 src 10.0.0.1 uid'));
    t.deepEqual(lines, runOnLinux('unshare -rn sh network', folder));
  },
);
