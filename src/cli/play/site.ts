import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { homeFolder } from '../home.ts';
import { err } from '../output.ts';
import { quote } from '../quote.ts';
import { badInput } from '../user-error.ts';

/**
 * Returns the folder of the built page. A checkout builds it if it is missing or outdated.
 * @throws UserError if it is missing and cannot be built
 */
export function findOrBuildSite(): string {
  const home = homeFolder();
  const site = join(home, 'dist', 'site');
  const isBuilt = existsSync(join(site, 'index.html'));
  if (!existsSync(join(home, 'Makefile'))) {
    if (isBuilt) return site;
    throw badInput(`${site}: the page was not built; only a checkout can build it`);
  }
  // `make -q` only asks whether anything has to be done.
  if (spawnSync('make', ['-q', 'site'], { cwd: home }).status === 0) return site;
  // Scripts take the first line for the link, so a page that is only outdated is announced to people alone.
  if (!isBuilt || process.stderr.isTTY) err.line('building the page …');
  const { status, stdout, stderr } = spawnSync('make', ['-s', 'site'], { cwd: home, encoding: 'utf8' });
  if (status === 0) return site;
  throw badInput(
    `${site}: the page cannot be built by make -C ${quote(home)} site\n${stdout ?? ''}${stderr ?? ''}`.trimEnd(),
  );
}
