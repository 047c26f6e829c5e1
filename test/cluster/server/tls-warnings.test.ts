import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { RefusedError } from '../../../src/cluster/client/errors.ts';
import { TlsFiles } from '../../../src/cluster/server/tls.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { type CertificateFiles, type CertificateOptions, writeCertificate } from './certificate.ts';
import { createRecordingLog, openLoneServer } from './lone-server.ts';
import { failInTime, Running } from './running.ts';

const DAY_MS = 24 * 3_600_000;
const NOW = Math.floor(Date.now() / 1_000) * 1_000;
const [YESTERDAY, TOMORROW] = [new Date(NOW - DAY_MS), new Date(NOW + DAY_MS)];

const issue = (t: ExecutionContext, name: string, options: CertificateOptions = {}) =>
  writeCertificate(temporaryFolder(t), { name, ...options });

const concatenate = (certificates: readonly CertificateFiles[]) =>
  certificates.map(({ cert }) => readFileSync(cert, 'utf8')).join('');

/** Writes the three files of a node, and returns them as its settings. */
function install(
  t: ExecutionContext,
  chain: readonly [CertificateFiles, ...CertificateFiles[]],
  cas: readonly CertificateFiles[],
) {
  const folder = temporaryFolder(t);
  const files = {
    tlsCert: join(folder, 'node.pem'),
    tlsKey: join(folder, 'node.key'),
    tlsCa: join(folder, 'ca.pem'),
  };
  writeFileSync(files.tlsCert, concatenate(chain));
  writeFileSync(files.tlsCa, concatenate(cas));
  copyFileSync(chain[0].key, files.tlsKey);
  return files;
}

function openFiles(
  t: ExecutionContext,
  ...contents: [chain: Parameters<typeof install>[1], cas: readonly CertificateFiles[]]
) {
  const { tlsCert: cert, tlsKey: key, tlsCa: ca } = install(t, ...contents);
  const log = createRecordingLog();
  const tls = new TlsFiles({ cert, key, ca }, log);
  t.teardown(() => tls.close());
  tls.checkHost('127.0.0.1');
  /** Writes files until the change is noticed, since the watcher may take its first look after the first write. */
  const change = (write: () => void, isNoticed: () => boolean) =>
    until('the reload', async () => isNoticed() || void write());
  const renew = (renewed: CertificateFiles) => () => {
    copyFileSync(renewed.key, key);
    copyFileSync(renewed.cert, cert);
  };
  return { tls, log, ca, change, renew };
}

test('the warning and the expiry time go by whichever certificate of the chain ends first', (t) => {
  const root = issue(t, 'root', { validUntil: TOMORROW });
  const { tls } = openFiles(t, [issue(t, 'node', { issuer: root })], [root]);
  t.is(tls.expiresAt, TOMORROW.getTime());
  t.regex(tls.warning ?? '', /^the certificate of the CA ends at \S+: renew \S+ca\.pem$/);
  const middle = issue(t, 'middle', { issuer: root, validUntil: YESTERDAY });
  const leaf = issue(t, 'node', { issuer: middle });
  const { tls: chained } = openFiles(t, [leaf, middle], [root]);
  t.is(chained.expiresAt, YESTERDAY.getTime());
  t.regex(chained.warning ?? '', /^the certificate of the CA ended at .*: renew \S+node\.pem$/);
  t.regex(openFiles(t, [leaf], [middle, root]).tls.warning ?? '', /ended at .*: renew \S+ca\.pem$/);
});

test('without a CA file, an expired certificate that follows the own one causes no warning', (t) => {
  const surplus = issue(t, 'old root', { validUntil: YESTERDAY });
  const { tlsCert: cert, tlsKey: key } = install(t, [issue(t, 'node'), surplus], []);
  const tls = new TlsFiles({ cert, key, ca: undefined });
  t.teardown(() => tls.close());
  t.is(tls.warning, undefined);
});

test('an expired CA causes no warning if it signs nothing of the node, or was reissued', (t) => {
  const old = issue(t, 'root', { validUntil: YESTERDAY });
  for (const root of [issue(t, 'root'), issue(t, 'root', { keyOf: old })])
    t.is(openFiles(t, [issue(t, 'node', { issuer: root })], [old, root]).tls.warning, undefined);
});

test('an expired renewal does not replace a valid certificate', async (t) => {
  const root = issue(t, 'root');
  const valid = issue(t, 'node', { issuer: root });
  const { tls, log, change, renew } = openFiles(t, [valid], [root]);
  await change(renew(issue(t, 'node', { issuer: root, validUntil: YESTERDAY })), () => log.lines.length > 0);
  t.deepEqual(tls.current.cert, readFileSync(valid.cert));
  t.regex(tls.warning ?? '', /node\.pem ended at \S+, so the previous one stays in use/);
  t.regex(log.lines.join('\n'), /^warn .*previous one stays in use/);
  await change(renew(valid), () => tls.warning === undefined);
});

test('a certificate of a new CA is used with a warning until the CA file follows', async (t) => {
  const [oldRoot, newRoot] = [issue(t, 'root'), issue(t, 'root')];
  const { tls, log, ca, change, renew } = openFiles(t, [issue(t, 'node', { issuer: oldRoot })], [oldRoot]);
  const renewed = issue(t, 'node', { issuer: newRoot });
  await change(renew(renewed), () => log.lines.length > 0);
  t.deepEqual(tls.current.cert, readFileSync(renewed.cert));
  t.regex(log.lines.join('\n'), /^warn .*node\.pem is not signed by a root CA in \S+ca\.pem/);
  await change(
    () => copyFileSync(newRoot.cert, ca),
    () => tls.warning === undefined,
  );
  t.regex(log.lines.at(-1) ?? '', /^info using the renewed TLS files/);
});

test.serial(
  'a node warns at its start of a certificate for another host, also while it is not ready',
  async (t) => {
    const root = issue(t, 'root');
    const log = createRecordingLog();
    const settings = { ...install(t, [root], [root]), advertise: '127.0.0.2:1', expectNodes: 2, replicas: 2 };
    const port = await freePorts(1);
    await openLoneServer(t, { ...settings, listen: `127.0.0.1:${port}` }, log);
    t.regex(log.lines.join('\n'), /^warn .*node\.pem does not name 127\.0\.0\.2/m);
    const client = new Client({ nodes: [`127.0.0.1:${port}`], ca: concatenate([root]), timeoutMs: 3_000 });
    t.teardown(() => client.close());
    const { status, body } = await t.throwsAsync(client.ask('GET', '/ready'), { instanceOf: RefusedError });
    t.is(status, 503);
    t.regex((body as { warning: string }).warning, /does not name 127\.0\.0\.2/);
  },
);

test.serial(`a node says that a peer refuses its certificate`, async (t) => {
  const root = issue(t, 'root');
  const address = `127.0.0.1:${await freePorts(1)}`;
  const args = [
    'serve',
    '--listen',
    address,
    '--tls-cert',
    root.cert,
    '--tls-key',
    root.key,
    '--tls-ca',
    root.cert,
  ];
  const peer = new Running(args);
  t.teardown(() => peer.stop('SIGKILL'));
  await peer.says('listening');
  for (const leaf of [issue(t, 'node', { issuer: root, validUntil: YESTERDAY }), issue(t, 'foreign')]) {
    const log = createRecordingLog();
    const settings = { ...install(t, [leaf], [root]), replicas: undefined, join: [address] };
    const { node } = await openLoneServer(t, settings, log);
    await until('a refusal', async () => node.unreadyReason?.includes(address) || undefined);
    for (const text of [node.unreadyReason ?? '', log.lines.join('\n')])
      t.regex(text, /it refuses the certificate of this node: check that --tls-cert/);
  }
});

test.serial('the library and the CLI each name their own setting when TLS does not match', async (t) => {
  const root = issue(t, 'root');
  const serve = async (options: CertificateOptions) =>
    (await openLoneServer(t, install(t, [issue(t, 'node', { issuer: root, ...options })], [root]))).address;
  const [secure, plain] = [await serve({}), (await openLoneServer(t)).address];
  const down = `127.0.0.1:${await freePorts(1)}`;
  for (const [address, ca, libraryAdvice, flagAdvice] of [
    [
      secure,
      undefined,
      /closed.*use TLS, pass .* in the option ca$/,
      /closed.*use TLS, give .* with --tls-ca$/,
    ],
    [plain, root, /without TLS: leave out the option ca,/, /without TLS: leave out --tls-ca/],
    [secure, issue(t, 'other'), /trusted .*: pass the CA .* option ca$/, /: give the CA .* with --tls-ca$/],
    [await serve({ ip: '127.0.0.2' }), root, /: use an address that/, /: give --at an address that/],
    [await serve({ validUntil: YESTERDAY }), root, /: renew .* machine$/, /: renew .* machine$/],
    [
      down,
      root,
      /addresses in the option nodes(; with the option wait, a watch waits for the nodes)?$/,
      /other addresses with --at$/,
    ],
  ] as const) {
    // The node that is down fails last, and must not hide the reason.
    const nodes = [...new Set([address, down])];
    const expectAdvice = (call: (client: Client) => Promise<unknown>) => {
      const failure = failInTime(1_000, libraryAdvice, (timeoutMs) => {
        const client = new Client({ nodes, ca: ca && concatenate([ca]), timeoutMs });
        t.teardown(() => client.close());
        return call(client);
      });
      return t.throwsAsync(failure, { message: libraryAdvice });
    };
    await Promise.all([
      expectAdvice((client) => client.get('k')),
      expectAdvice((client) => client.watch({ key: 'k' }).next()),
    ]);
    const flags = ['--at', nodes.join(), ...(ca === undefined ? [] : ['--tls-ca', ca.cert])];
    const { status, stderr } = await follow(['get', 'k', ...flags], temporaryFolder(t));
    t.is(status, 3);
    t.regex(stderr.trim(), flagAdvice);
  }
});

test('a renewal whose chain lacks a key usage that peers need is reported', async (t) => {
  const root = issue(t, 'root');
  const { tls, log, change, renew } = openFiles(t, [issue(t, 'node', { issuer: root })], [root]);
  t.is(tls.warning, undefined);
  await change(
    renew(issue(t, 'node', { issuer: root, usage: 'serverAuth' })),
    () => tls.warning !== undefined,
  );
  t.regex(tls.warning ?? '', /does not allow clientAuth, so other nodes refuse it/);
  t.regex(log.lines.join(), /warn the TLS files need attention.*clientAuth/);
  const middle = issue(t, 'middle', { issuer: root, usage: 'clientAuth' });
  const chained = openFiles(t, [issue(t, 'node', { issuer: middle }), middle], [root]);
  t.regex(chained.tls.warning ?? '', /does not allow serverAuth/);
});

test('without a CA file, a certificate needs no clientAuth', (t) => {
  const tls = new TlsFiles({ ...issue(t, 'node', { usage: 'serverAuth' }), ca: undefined });
  t.teardown(() => tls.close());
  t.is(tls.warning, undefined);
});
