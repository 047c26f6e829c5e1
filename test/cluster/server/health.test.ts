import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { freePorts } from '../../free-ports.ts';
import { writeCertificate } from './certificate.ts';
import { Running } from './running.ts';

test('health checks the node that its settings describe, with TLS and without', async (t) => {
  const folder = temporaryFolder(t);
  const { cert, key } = writeCertificate(folder);
  const port = await freePorts(3);
  const check = (index: number, ...flags: readonly string[]) =>
    follow(['health', ...flags], folder, { ORRERY_LISTEN: `127.0.0.1:${port + index}` });
  const serve = (index: number, ...flags: readonly string[]) =>
    new Running(['serve', '--storage', 'memory', '--listen', `127.0.0.1:${port + index}`, ...flags]);
  const plain = serve(0, '--expect-nodes', '2');
  const secure = serve(1, '--tls-cert', cert, '--tls-key', key);
  t.teardown(() => Promise.all([plain, secure].map((node) => node.stop('SIGKILL'))));
  await Promise.all([plain.says('listening'), secure.says('listening')]);
  t.like(await check(0), { status: 0, stdout: '', stderr: '' });
  t.like(await check(1), { status: 0, stdout: '', stderr: '' });
  const waiting = await check(0, '--ready');
  t.is(waiting.status, 1);
  t.regex(waiting.stderr, /accepts no writes before the cluster has 2 nodes/);
  const absent = await check(2);
  t.is(absent.status, 1);
  t.regex(absent.stderr, /127\.0\.0\.1:\d+: no node is there/);
});
