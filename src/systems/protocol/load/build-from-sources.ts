/**
 * TypeScript imports `ring.ts` as `./ring.js`. If `tsc` has left such a file, esbuild takes that one, however old it is.
 * Only a plugin can change this, and plugins need the asynchronous API, so such a build runs in a child process.
 */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import type * as Esbuild from 'esbuild';
import { attempt } from '../../../base/lib/attempt.ts';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import { getOutputText, loadEsbuild } from '../../sandbox/load/esbuild.ts';

const BUILD_SCRIPT = `
  const setup = (build) => build.onResolve({ filter: /^[.].*[.][cm]?js$/ }, ({ path, importer, resolveDir }) => {
    const source = require('path').resolve(resolveDir, path.replace(/js$/, 'ts'));
    if (/[.][cm]?tsx?$/.test(importer) && require('fs').existsSync(source)) return { path: require('fs').realpathSync(source) };
  });
  const print = ({ errors, outputFiles = [] }) =>
    console.log(JSON.stringify({ errors, outputFiles: outputFiles.map(({ path, text }) => ({ path, text })) }));
  const options = JSON.parse(require('fs').readFileSync(0, 'utf8'));
  require('esbuild').build({ ...options, plugins: [{ name: 'sources', setup }] }).then(print, print);`;

/** Throws as `buildSync` does. */
export function buildFromSources(options: Esbuild.BuildOptions): readonly [script: string, map: string] {
  const { buildSync } = loadEsbuild('a custom protocol');
  let result: Esbuild.BuildResult | undefined = attempt(() => buildSync({ ...options, metafile: true }));
  // An old file can also fail the build, by lacking a new export.
  if (result?.metafile === undefined || Object.keys(result.metafile.inputs).some(hasSource)) {
    const child = { cwd: INSTALL_ROOT, input: JSON.stringify(options), maxBuffer: Infinity };
    result = JSON.parse(
      `${execFileSync(process.execPath, ['-e', BUILD_SCRIPT], child)}`,
    ) as Esbuild.BuildResult;
  }
  if (result.errors.length > 0) throw Object.assign(new Error('the build has failed'), result);
  return [getOutputText(result, '.js'), getOutputText(result, '.map')];
}

function hasSource(file: string): boolean {
  return file.endsWith('js') && existsSync(file.replace(/js$/, 'ts'));
}
