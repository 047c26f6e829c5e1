import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../base/os/home.ts';
import { quote } from '../../base/os/quote.ts';
import { badInput } from '../../base/os/user-error.ts';
import { err } from '../output.ts';

/**
 * Returns the folder with the browser player's static files. In a checkout, runs `make site` first if they
 * are missing or stale.
 * @throws UserError if they are missing and cannot be built
 */
export function findOrBuildSite(): string {
  const site = join(INSTALL_ROOT, 'dist', 'site');
  const isBuilt = existsSync(join(site, 'index.html'));
  if (!existsSync(join(INSTALL_ROOT, 'Makefile'))) {
    if (isBuilt) return site;
    throw badInput(`${site}: the page was not built; only a checkout can build it`);
  }
  // `make -q` builds nothing, and exits with 0 if the target is up to date.
  if (spawnSync('make', ['-q', 'site'], { cwd: INSTALL_ROOT }).status === 0) return site;
  // Scripts expect the URL on the first line, so announce a mere rebuild only on a terminal.
  if (!isBuilt || process.stderr.isTTY) err.line('building the page …');
  const { status, stdout, stderr } = spawnSync('make', ['-s', 'site'], {
    cwd: INSTALL_ROOT,
    encoding: 'utf8',
  });
  if (status === 0) return site;
  throw badInput(
    `${site}: the page cannot be built by make -C ${quote(INSTALL_ROOT)} site\n${stdout ?? ''}${stderr ?? ''}`.trimEnd(),
  );
}
