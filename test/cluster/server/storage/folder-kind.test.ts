/** Runs what the four commands do with a folder, on each kind of folder and each storage. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { ClusterFile } from '../../../../src/cluster/controller/cluster-file.ts';
import { STORAGES, type StorageName } from '../../../../src/cluster/server/storage/engine.ts';
import { openEngine } from '../../../../src/cluster/server/storage/engines.ts';
import { DataFolder } from '../../../../src/cluster/server/storage/folder.ts';
import {
  type FolderKind,
  listRecordFiles,
  readFolderKind,
} from '../../../../src/cluster/server/storage/folder-kind.ts';
import {
  type InitialValue,
  readStoppedNodes,
  restoreFolder,
} from '../../../../src/cluster/server/storage/offline.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { freePorts } from '../../../free-ports.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { Running, untilPortIsClosed } from '../running.ts';
import { readLog } from './read-log.ts';

const OTHER_FILES = ['lost+found/0.log2', 'backup.ndjson'];
const REFUSALS: Readonly<Record<FolderKind, RegExp>> = {
  empty: /holds no data of a node/,
  foreign: /but no node\.json/,
  node: /belongs to a node: .* serve --data/,
  'no-records': /records are gone: .*serve --join/,
  'half-restored': /run the same restore again/,
  cluster: /belongs to a cluster: .* cluster --data/,
};

async function* values(key: string, isCut = false): AsyncGenerator<InitialValue> {
  for (let count = isCut ? 1_001 : 1; count > 0; count -= 1) yield { key, value: '1' };
  if (isCut) throw new Error('interrupted');
}

const listServedKeys = (address: string): Promise<readonly string[]> =>
  until('keys', async () => {
    const { status, body } = await send('GET', `http://${address}/kv?prefix=`);
    return status === 200 ? JSON.parse(body).keys : undefined;
  });

const listStoredKeys = async (data: string): Promise<readonly string[]> =>
  (await readStoppedNodes(data)).records
    .from('')
    .toArray()
    .map(({ key }) => key);

type Command = (t: ExecutionContext, data: string, storage: StorageName) => Promise<readonly string[]>;

const serve: Command = async (t, data, storage) => {
  const { address, close } = await openLoneServer(t, { data, storage });
  return listServedKeys(address).finally(close);
};

const cluster: Command = async (t, data, storage) => {
  const port = await freePorts(2);
  const running = new Running([
    'cluster',
    '--nodes=1',
    `--port=${port}`,
    '--data',
    data,
    '--storage',
    storage,
  ]);
  t.teardown(() => running.stop());
  await running.says('ready; Ctrl-C');
  return listServedKeys(`127.0.0.1:${port + 1}`).finally(() => running.stop());
};

const snapshot: Command = (_, data) => listStoredKeys(data);
const restore: Command = (_, data, storage) =>
  restoreFolder(data, 'orrery', storage, values('new')).then(() => listStoredKeys(data));

/** The keys with which a command ends. It must refuse every other kind. */
const TABLE: readonly (readonly [Command, Partial<Record<FolderKind, readonly string[]>>])[] = [
  [serve, { empty: [], node: ['old'] }],
  [cluster, { empty: [], cluster: ['old'] }],
  [snapshot, { node: ['old'], cluster: ['old'] }],
  [restore, { empty: ['new'], 'half-restored': ['new'] }],
];

function loseRecords(data: string, storage: StorageName): void {
  for (const name of listRecordFiles(data, storage)) rmSync(join(data, name));
}

/** Returns a folder that has one subfolder of each kind. */
async function createKinds(t: ExecutionContext, storage: StorageName): Promise<string> {
  const root = temporaryFolder(t);
  await restoreFolder(join(root, 'node'), 'orrery', storage, values('old'));
  await serve(t, join(root, 'node'), storage);
  for (const copy of ['foreign', 'no-records', 'cluster/n1'])
    cpSync(join(root, 'node'), join(root, copy), { recursive: true });
  rmSync(join(root, 'foreign/node.json'));
  loseRecords(join(root, 'no-records'), storage);
  const clusterFile = new ClusterFile(join(root, 'cluster'));
  clusterFile.addWorker();
  clusterFile.markFounded();
  await t.throwsAsync(restoreFolder(join(root, 'half-restored'), 'orrery', storage, values('part', true)));
  for (const kind of Object.keys(REFUSALS))
    for (const name of OTHER_FILES) {
      mkdirSync(dirname(join(root, kind, name)), { recursive: true });
      writeFileSync(join(root, kind, name), name);
    }
  return root;
}

const readFiles = (data: string): string =>
  readdirSync(data, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(data, name)).isFile())
    .map((name) => name + readFileSync(join(data, name), 'latin1'))
    .sort()
    .join();

for (const storage of STORAGES) {
  test.serial(
    `${storage}: each command keeps the keys and files of a folder, or refuses it unchanged`,
    async (t) => {
      const root = await createKinds(t, storage);
      for (const [command, accepted] of TABLE)
        for (const kind of Object.keys(REFUSALS) as FolderKind[]) {
          const cell = `${command.name} on ${kind}`;
          const data = join(root, cell);
          cpSync(join(root, kind), data, { recursive: true });
          t.is(readFolderKind(data, storage), kind);
          if (kind in accepted) t.deepEqual(await command(t, data, storage), accepted[kind], cell);
          else {
            await t.throwsAsync(command(t, data, storage), { message: REFUSALS[kind] }, cell);
            t.true(readFiles(data) === readFiles(join(root, kind)), cell);
          }
          for (const name of OTHER_FILES) t.is(readFileSync(join(data, name), 'utf8'), name, cell);
        }
      loseRecords(join(root, 'cluster/n1'), storage);
      t.throws(() => new ClusterFile(join(root, 'cluster')), { message: /lost their folders or records/ });
      rmSync(join(root, 'cluster/n1'), { recursive: true });
      t.throws(() => new ClusterFile(join(root, 'cluster')), { message: /nodes have lost their folders/ });
    },
  );

  test.serial(
    `${storage}: a first start that ended before its first log entry can be repeated`,
    async (t) => {
      for (const hasFounded of [false, true]) {
        const path = temporaryFolder(t);
        const folder = await DataFolder.open({ path, storage, cluster: 'orrery', node: 1, replicas: 1 });
        if (hasFounded) {
          await folder.recover();
          folder.saveFacts({ isFounder: true, replicas: 1, ring: '/a', clusterId: 'a' });
        }
        await folder.engine.close();
        folder.release();
        t.deepEqual(await serve(t, path, storage), []);
      }
    },
  );

  for (const [role, lost, kept] of [
    ['member', 2, 1],
    ['founder', 1, 2],
  ] as const)
    test.serial(
      `${storage}: a ${role} without its records is missed by a snapshot, and fetches them`,
      async (t) => {
        const root = temporaryFolder(t);
        const port = await freePorts(2);
        const start = async (node: number, seeds?: readonly string[]) => {
          await untilPortIsClosed(port + node - 1);
          return openLoneServer(t, {
            data: join(root, `n${node}`),
            listen: `127.0.0.1:${port + node - 1}`,
            node,
            storage,
            replicas: 2,
            expectNodes: 2,
            join: seeds,
          });
        };
        const founder = await start(1);
        const member = await start(2, [founder.address]);
        await until(
          'both owners',
          async () =>
            [founder, member].every(({ node }) => node.core?.epoch?.owners.length === 2) || undefined,
        );
        t.like(await send('PUT', `http://${founder.address}/kv/k`, '{"value":1}'), { status: 200 });
        await Promise.all([founder.close(), member.close()]);
        loseRecords(join(root, `n${lost}`), storage);
        t.like(await readStoppedNodes(root), { nodeCount: 1, missingNodes: [lost] });
        const command = new Running(['snapshot', join(root, 'saved'), '--data', join(root, `n${kept}`)]);
        t.is(await command.ended, 0);
        t.regex(
          command.output,
          new RegExp(`lacks the data of node ${lost}, so the snapshot may lack writes at the level one`),
        );

        await (await start(lost)).close();
        const { node } = await start(lost);
        t.regex(node.unreadyReason ?? '', /waiting to join/, 'it has no seeds, and still founds no cluster');
        await start(kept);
        await until('the record', async () => node.core?.storageSize.keyCount === 1 || undefined);
      },
    );
}

test.serial('nodes in subfolders are not overlooked without a cluster.json', async (t) => {
  const data = temporaryFolder(t);
  await restoreFolder(join(data, 'n1'), 'orrery', 'log', values('old'));
  for (const command of [serve, restore])
    await t.throwsAsync(command(t, data, 'log'), { message: REFUSALS.cluster });
  t.like(await readStoppedNodes(data), { nodeCount: 1, omittedFolders: [] });

  cpSync(join(data, 'n1'), data, { recursive: true });
  const command = new Running(['snapshot', join(data, 'saved'), '--data', data]);
  t.is(await command.ended, 2);
  t.regex(command.output, /warning: .* leaves out the nodes in n1:/);
});

test.serial('a compaction can leave a founder without a log file, and it still serves', async (t) => {
  const data = temporaryFolder(t);
  await restoreFolder(data, 'orrery', 'log', values('old'));
  const engine = await openEngine('log', data);
  const { nextIndex, entries } = await readLog(engine);
  await engine.writeSnapshot(nextIndex, entries);
  await engine.close();
  t.deepEqual(listRecordFiles(data, 'log'), ['1.snapshot2']);
  t.deepEqual(await serve(t, data, 'log'), ['old']);
});
