import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { readClusterSettings, readNodeSettings } from '../../../../src/cluster/cli/live/configure.ts';
import { temporaryFolder } from '../../../cli/application.ts';

test('the size of a cluster comes from flags, the environment or a file, in this order', (t) => {
  const file = join(temporaryFolder(t), 'cluster.yaml');
  writeFileSync(file, 'nodes: 3\nhost: localhost\nport: 7000\nmax-value-bytes: 9\nlogLevel: warn\n');
  t.deepEqual(readClusterSettings({}, {}), { nodeCount: 5, host: '127.0.0.1', port: 5_000 });
  t.deepEqual(
    readClusterSettings({ port: '9000', config: file }, { ORRERY_NODES: '1', ORRERY_PORT: '8000' }),
    {
      nodeCount: 1,
      host: 'localhost',
      port: 9_000,
    },
  );
  t.like(readNodeSettings({}, { ORRERY_CONFIG: file }), { maxValueBytes: 9, logLevel: 'warn' });
});

test('a misspelt variable is refused, but not those of Kubernetes for a service called orrery', (t) => {
  t.throws(() => readNodeSettings({}, { ORRERY_REPLICA: '3' }), {
    message: 'there is no setting ORRERY_REPLICA (did you mean ORRERY_REPLICAS?)',
  });
  const service = {
    ORRERY_SERVICE_HOST: '10.0.0.1',
    ORRERY_SERVICE_PORT: '5000',
    ORRERY_SERVICE_PORT_HTTP: '5000',
    ORRERY_PORT: 'tcp://10.0.0.1:5000',
    ORRERY_PORT_5000_TCP: 'tcp://10.0.0.1:5000',
    ORRERY_PORT_5000_TCP_ADDR: '10.0.0.1',
    ORRERY_PORT_5000_TCP_PORT: '5000',
    ORRERY_PORT_5000_TCP_PROTO: 'tcp',
  };
  const others = { ORRERY_WRITE_CODE_CACHE: '1', ORRERY_BROWSER: 'required', ORRERY_VERSION: '1' };
  t.is(readClusterSettings({}, { ...service, ...others }).port, 5_000);
  t.is(readNodeSettings({}, { ...service, ...others, ORRERY_REPLICAS: '3' }).replicas, 3);
});

test('an empty variable counts as unset', (t) => {
  const names = ['REPLICAS', 'TOKEN', 'DATA', 'CONFIG', 'PORT', 'NODES', 'LOG_LEVEL', 'TOKN'];
  const empty = Object.fromEntries(names.map((name) => [`ORRERY_${name}`, '']));
  t.deepEqual(readNodeSettings({}, empty), readNodeSettings({}, {}));
  t.deepEqual(readClusterSettings({}, empty), readClusterSettings({}, {}));
});

test('the host of a cluster is an address or a name, with or without the brackets of IPv6', (t) => {
  for (const host of ['::1', '[::1]']) t.is(readClusterSettings({ host }, {}).host, '[::1]');
  t.is(readClusterSettings({ host: 'localhost' }, {}).host, 'localhost');
  for (const host of ['127.0.0.1:5000', 'http://localhost', 'a b', ''])
    t.throws(() => readClusterSettings({ host }, {}), {
      message: /^--host is .*; allowed: an address or a name/,
    });
});

test('all invalid settings are reported at once', (t) => {
  const flags = { replicas: '9', storage: 'foo', logLevel: 'info' };
  const file = join(temporaryFolder(t), 'node.yaml');
  writeFileSync(file, 'lisen: 1\ncapcity: 2\n');
  t.throws(() => readNodeSettings({ ...flags, config: file }, {}), {
    message: new RegExp(
      [
        '^--storage is "foo"; allowed: log, lmdb, json, memory',
        '--replicas is "9"; allowed: 1 to 7',
        'unknown setting .*node\\.yaml: lisen \\(did you mean listen\\?\\)',
        'unknown setting .*node\\.yaml: capcity \\(did you mean capacity\\?\\)$',
      ].join('\n'),
    ),
  });
});

test('an invalid setting is named as it was spelt', (t) => {
  const file = join(temporaryFolder(t), 'cluster.yaml');
  writeFileSync(file, 'nodes: many\nmax-value-bytes: none\n');
  t.throws(() => readClusterSettings({}, { ORRERY_PORT: 'x' }), { message: /^ORRERY_PORT is 'x'/ });
  t.throws(() => readClusterSettings({ config: file }, {}), { message: /cluster\.yaml: nodes is 'many'/ });
  t.throws(() => readNodeSettings({ config: file }, {}), {
    message: /cluster\.yaml: max-value-bytes is "none"/,
  });
});

test('no message contains a token, or an address that may contain a password', (t) => {
  const file = join(temporaryFolder(t), 'cluster.yaml');
  for (const text of ['token: 9041', 'read-token: [9041]', 'token: "9041', 'nodes: 3\ntoken: "9041" x']) {
    writeFileSync(file, `${text}\n`);
    const { message = '' } = t.throws(() => readNodeSettings({ config: file }, {})) ?? {};
    t.true(message.startsWith(file), message);
    t.false(message.includes('9041'), message);
  }
  t.throws(() => readNodeSettings({ otlpEndpoint: 'me:9041@127.0.0.1/traces' }, {}), {
    message: '--otlp-endpoint is not usable; allowed: a URL, such as http://127.0.0.1:4318',
  });
});

test('ORRERY_CACHE is ignored if it names a folder, and must otherwise be a mode', (t) => {
  t.is(readNodeSettings({}, { ORRERY_CACHE: './prepared' }).cache, 'off');
  t.is(readNodeSettings({}, { ORRERY_CACHE: 'lease' }).cache, 'lease');
  t.throws(() => readNodeSettings({}, { ORRERY_CACHE: 'prepared' }), { message: /allowed: off, ttl/ });
});

test('the variables of other commands neither stop a node nor change its settings', (t) => {
  const names = 'AT COVERAGE CPU_SECONDS LOCK_TOKEN MEASURE_BASELINE PROJECT SNAPSHOT SNAPSHOT_MB TRACER';
  const environment = Object.fromEntries(names.split(' ').map((name) => [`ORRERY_${name}`, '1']));
  t.deepEqual(readNodeSettings({}, environment), readNodeSettings({}, {}));
});
