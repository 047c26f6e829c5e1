import { must } from '../../base/lib/assert.ts';
import { isUserError } from '../../runner/open/internal-error.ts';
import { prepareTestcase } from '../../runner/open/load.ts';
import type { OpenedRun } from '../../runner/open/open-run.ts';
import { simulate } from '../../runner/run/simulate.ts';
import { SOURCE_MAP_PREFIX } from '../../systems/protocol/load/bundle.ts';
import { err } from '../output.ts';

/** Bundles the run's custom protocol or own node anew, as an ES module for the player. It exports the code or its error. */
export function formatProtocolModule({
  testcase,
  scenario: { protocol, seed },
}: OpenedRun): string | undefined {
  if (protocol === undefined) return undefined;
  const formatExport = (name: string, value: unknown): string =>
    `export const ${name} = ${JSON.stringify(value)};\n`;
  const head = formatExport('file', protocol.file);
  try {
    const { program: _, ...text } = testcase.source;
    const { source, build } = prepareTestcase(text);
    // A browser could neither name the line of an exception, nor stop an endless loop.
    if (protocol.ownNode) simulate(build(seed));
    // Drop the source map, whose positions do not match the module that is built around the bundle.
    const [bundle = ''] = must(source.program, 'a bundle').split(SOURCE_MAP_PREFIX);
    return `${head}${formatExport('settings', protocol.ownNode?.settings)}export const bundle = ${bundle.trim()};\n`;
  } catch (error) {
    if (!isUserError(error)) throw error;
    err.line(error.message);
    return head + formatExport('problem', error.message);
  }
}
