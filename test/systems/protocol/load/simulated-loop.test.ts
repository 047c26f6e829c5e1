import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { simulate } from '../../../../src/entries/library.ts';
import { temporaryFolder } from '../../../cli/application.ts';

test('a request that computes without end is reported with its line, though a test sent it', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(
    join(folder, 'spin.ts'),
    'export class Spin {\n  async requested() {\n    for (;;);\n  }\n}\n',
  );
  const error = await t.throwsAsync(() =>
    simulate({ nodes: 1, protocol: 'spin.ts#Spin', seeds: 1, folder }, async ({ client, sleep }) => {
      await sleep(10);
      await client.read('k');
    }),
  );
  t.regex(error?.message ?? '', /node 1, tick 10: it is in an endless loop \(.*spin\.ts:3/);
});
