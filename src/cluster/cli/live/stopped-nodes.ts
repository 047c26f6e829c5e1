import { stringifyDeep } from '../../../base/lib/json.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { isReserved } from '../../../base/model/reserved-keys.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { makeDataFolder } from '../../../base/os/make-folder.ts';
import { quote } from '../../../base/os/quote.ts';
import { describeSystemError, isSystemError } from '../../../base/os/system-error.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { err, out } from '../../../cli/output.ts';
import { readConfiguration } from '../../server/configuration.ts';
import { ServeError } from '../../server/serve-error.ts';
import { type InitialValue, readStoppedNodes, restoreFolder } from '../../server/storage/offline.ts';
import { readSnapshot, type SavedKey, verifySnapshot, writeSnapshot } from '../backup/snapshot-file.ts';
import { openSnapshotSource, printSnapshotLine, type SnapshotSource } from '../backup/snapshot-streams.ts';
import { findTransactionKeys, toStoredCell } from '../backup/stored-transaction-keys.ts';

/** Implements `snapshot --data`: writes a snapshot from the data folders of stopped nodes. */
export async function snapshotDataFolder(dataFolder: string, file: string): Promise<ExitStatus> {
  const { records, nodeCount, missingNodes, mayLackWrites, omittedFolders, corruptCount, clockOffset } =
    await withUserErrors(dataFolder, () => readStoppedNodes(dataFolder));
  const inUnixTime = (saved: SavedKey): SavedKey =>
    saved.expires === undefined ? saved : { ...saved, expires: saved.expires - clockOffset };
  // Sorted by key, like a snapshot of a running cluster, so that the same data gives the same file.
  function* parseRecords(): Iterable<SavedKey> {
    for (const { key, value, expires } of records.from('')) {
      const isTombstone = value === null;
      if (!isTombstone && !isReserved(key)) yield inUnixTime({ key, value: JSON.parse(value), expires });
    }
  }
  const transactionKeys = findTransactionKeys(records).map(inUnixTime);
  const format = findTransactionKeys(records).next().done === true ? 1 : 2;
  const keyCount = await writeSnapshot(file, [parseRecords(), transactionKeys], undefined, format);
  printSnapshotLine(
    file,
    `${file}: ${formatCount(keyCount, 'key')} of ${formatCount(nodeCount, 'stopped node')}`,
  );
  if (corruptCount > 0)
    printSnapshotLine(
      file,
      `${corruptCount} entries are damaged; those that no other node holds are missing in the snapshot`,
    );
  if (missingNodes.length > 0)
    err.line(
      `warning: ${dataFolder} lacks the data of node ${missingNodes.join(', ')}, so the snapshot ${mayLackWrites ? 'may lack keys, and hold old values or part of a transaction' : 'may lack writes at the level one'}: put the folders of all nodes into one, and name that`,
    );
  if (omittedFolders.length > 0)
    err.line(
      `warning: ${dataFolder} is itself a node's folder, so the snapshot leaves out the nodes in ${omittedFolders.join(', ')}: to save those, copy them into an empty folder, and name that`,
    );
  // The file stays, since after a disaster a part is better than nothing.
  return mayLackWrites || omittedFolders.length > 0 ? EXIT.undecided : EXIT.ok;
}

/** Implements `restore --data`: creates the data folder of a new cluster's first node from a snapshot. */
export async function restoreToDataFolder(
  dataFolder: string,
  file: string,
  settings: Readonly<Record<string, unknown>>,
): Promise<ExitStatus> {
  const source = openSnapshotSource(file);
  const keyCount = await verifySnapshot(source);
  // The settings come from flags, so an error names an invalid one as `--name`.
  const flagSource = { formatName: (name: string) => `--${name}`, values: settings };
  const { cluster, storage } = readConfiguration([flagSource]);
  // A restore must write to disk, so `memory` falls back to the default engine.
  const diskStorage = storage === 'memory' ? undefined : storage;
  makeDataFolder(dataFolder);
  await withUserErrors(dataFolder, () => restoreFolder(dataFolder, cluster, diskStorage, readValues(source)));
  out.line(`${dataFolder}: ${formatCount(keyCount, 'key')}; to begin a cluster with them:`);
  out.line(`  ${applicationCommand()} serve --data ${quote(dataFolder)}`);
  return EXIT.ok;
}

async function* readValues(source: SnapshotSource): AsyncGenerator<InitialValue> {
  for await (const savedKey of readSnapshot(source)) {
    const { key, value, expires } = savedKey.txn ? toStoredCell(savedKey) : savedKey;
    yield { key, value: stringifyDeep(value), expires };
  }
}

/** Calls `work`, converting file system and storage errors to a `UserError`. */
async function withUserErrors<T>(dataFolder: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (isSystemError(error)) throw badInput(`${dataFolder}: ${describeSystemError(error)}`);
    throw error instanceof ServeError ? badInput(error.message) : error;
  }
}
