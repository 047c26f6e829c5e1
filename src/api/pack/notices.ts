/**
 * Writes the third-party notices, with the licence text of every bundled package, as those licences require.
 * Usage: `node notices.js <esbuild metafile> <output file>`
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { compareText } from '../../base/lib/order.ts';

interface EsbuildMetafile {
  readonly inputs: Readonly<Record<string, unknown>>;
}

const [, , metafile, noticesFile] = process.argv;
const { inputs } = JSON.parse(readFileSync(must(metafile, 'a metafile'), 'utf8')) as EsbuildMetafile;
// Reduce each input path to its package: `…/node_modules/name` or `…/node_modules/@scope/name`.
const packageFolders = new Set(
  Object.keys(inputs).flatMap((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []),
);
const notices = [...packageFolders].sort(compareText).map(readNotice);
writeFileSync(must(noticesFile, 'a file'), `${notices.join('\n\n')}\n`);

function readNotice(folder: string): string {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>;
  const licenceFiles = readdirSync(folder).filter((name) => /^(licen[cs]e|notice|copying)/i.test(name));
  const licenceTexts = licenceFiles.map((name) => readFileSync(join(folder, name), 'utf8').trim());
  return [`# ${manifest['name']} ${manifest['version']} (${manifest['license']})`, ...licenceTexts].join(
    '\n\n',
  );
}
