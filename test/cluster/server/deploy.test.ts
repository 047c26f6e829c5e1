import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { parseAllDocuments } from 'yaml';
import {
  DEFAULT_DATA_VARIABLE,
  formatVariableName,
  readServeSettings,
} from '../../../src/cluster/cli/live/configure.ts';
import { NODE_SETTINGS } from '../../../src/cluster/server/node-settings.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const read = (name: string): string => readFileSync(join(repositoryRoot, name), 'utf8');

interface Container {
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly volumeMounts: readonly { readonly name: string }[];
}

/** The parts of Kubernetes' objects that must fit together. */
interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly publishNotReadyAddresses?: boolean;
    readonly serviceName?: string;
    readonly replicas?: number;
    readonly template?: { readonly spec: { readonly containers: readonly Container[] } };
    readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
  };
}

test('the pods of the Kubernetes example join each other by names that exist before they are ready', (t) => {
  const documents = parseAllDocuments(read('docs/store/deploy/kubernetes.yaml'));
  t.deepEqual(
    documents.flatMap(({ errors }) => errors),
    [],
  );
  const manifests = documents.map((document) => document.toJS() as Manifest);
  const set = manifests.find(({ kind }) => kind === 'StatefulSet');
  const { serviceName = '', replicas = 0, template, volumeClaimTemplates = [] } = set?.spec ?? {};
  const service = manifests.find(({ kind, metadata }) => kind === 'Service' && metadata.name === serviceName);
  t.true(service?.spec.publishNotReadyAddresses);
  const [node] = template?.spec.containers ?? [];
  const settings = new Map(node?.env.map(({ name, value }) => [name, value]));
  const pods = Array.from({ length: replicas }, (_, index) => `orrery-${index}.${serviceName}:5001`);
  t.is(pods.length, 3);
  t.is(settings.get('ORRERY_EXPECT_NODES'), `${replicas}`);
  t.is(settings.get('ORRERY_JOIN'), pods.join());
  t.is(settings.get('ORRERY_ADVERTISE'), `$(POD).${serviceName}:5001`);
  t.deepEqual(
    node?.volumeMounts.map(({ name }) => name),
    volumeClaimTemplates.map(({ metadata }) => metadata.name),
  );
});

test('the systemd example expects all the nodes that it lists', (t) => {
  const unit = read('docs/store/deploy/orrery.service');
  t.is(
    /ORRERY_JOIN=(.*)/.exec(unit)?.[1]?.split(',').length,
    Number(/ORRERY_EXPECT_NODES=(.*)/.exec(unit)?.[1]),
  );
});

test('all settings in the examples of deployments exist', (t) => {
  const known = new Set(Object.keys(NODE_SETTINGS).map(formatVariableName)).add(DEFAULT_DATA_VARIABLE);
  const files = [
    'docs/store/deploy/kubernetes.yaml',
    'docs/store/deploy/orrery.service',
    'docker/compose.yaml',
    'docker/Dockerfile',
  ];
  const named = files.flatMap((file) => read(file).match(/\bORRERY_[A-Z_]+/g) ?? []);
  t.true(named.length > 20);
  t.deepEqual(
    named.filter((name) => !known.has(name)),
    [],
  );
});

test("the image's data folder outlasts other arguments, and yields to a flag, a variable and a file", (t) => {
  const image = Object.fromEntries(
    [...read('docker/Dockerfile').matchAll(/^ENV (\w+)=(.*)$/gm)].map((match) => match.slice(1)),
  );
  const config = join(temporaryFolder(t), 'node.yaml');
  writeFileSync(config, 'data: /file');
  t.is(readServeSettings({ joinOnly: true }, image).data, '/data');
  t.is(readServeSettings({ config }, image).data, '/file');
  t.is(readServeSettings({}, { ...image, ORRERY_DATA: '/variable' }).data, '/variable');
  t.is(readServeSettings({ data: '/flag' }, image).data, '/flag');
});

needs('systemd-analyze').test('systemd accepts the unit', (t) => {
  const unit = join(temporaryFolder(t), 'orrery.service');
  // The program must exist.
  writeFileSync(
    unit,
    read('docs/store/deploy/orrery.service').replace('/usr/local/bin/orrery', process.execPath),
  );
  const { status, stdout, stderr } = spawnSync('systemd-analyze', ['verify', unit], { encoding: 'utf8' });
  t.is(status, 0);
  t.is(stdout + stderr, '');
});
