import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { STORAGES } from '../../../../src/cluster/server/storage/engine.ts';
import { runShell, temporaryFolder } from '../../../cli/application.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';

const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8);

for (const storage of STORAGES)
  test.serial(
    `only its owner can read what a node with storage ${storage} writes, or a backup of it`,
    async (t) => {
      const folder = temporaryFolder(t);
      const [data, flight] = [join(folder, 'data'), join(folder, 'flight.rec')];
      const { address, close } = await openLoneServer(t, { data, storage, flight });
      t.is((await send('PUT', `http://${address}/kv/password`, '{"value":"hunter2"}')).status, 200);
      await close();
      runShell(
        'umask 022; $APPLICATION snapshot backup --data data && $APPLICATION restore backup --data restored',
        folder,
      );
      const folders = [data, join(folder, 'restored')];
      const files = folders.flatMap((path) => readdirSync(path).map((name) => join(path, name)));
      t.true(files.length >= 4);
      for (const path of folders) t.is(modeOf(path), '700', path);
      for (const path of [...files, flight, join(folder, 'backup')]) t.is(modeOf(path), '600', path);
    },
  );
