/** Reads the files of a tutorial from its page, so that the two cannot differ. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../base/os/home.ts';

/** A block of code that begins with the name of its file in a comment. */
const FILE_BLOCK = /^```\w+\n((?:\/\/|#) (\w[\w./-]*\.\w+)\n.*?)^```$/gms;

/** Returns the texts by path, for a name such as `guide/your-cluster`. Any other name has none. */
export function readTutorialFiles(name: string): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  const pagePath = join(INSTALL_ROOT, 'docs', `${name}.md`);
  if (!/^guide\/[\w-]+$/.test(name) || !existsSync(pagePath)) return files;
  const page = readFileSync(pagePath, 'utf8');
  // A later block with the same name is the fix.
  for (const [, text = '', path = ''] of page.matchAll(FILE_BLOCK))
    if (!files.has(path)) files.set(path, text);
  // `init` never overwrites a scenario.
  if (/^npx orrery init/m.test(page)) files.delete('orrery.yaml');
  return files;
}
