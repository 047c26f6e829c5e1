import type { SourceMap } from 'node:module';
import { join, relative } from 'node:path';
import { attempt } from '../base/lib/attempt.ts';
import { INSTALL_ROOT, isCheckout } from '../base/os/home.ts';

const PLACE_IN_BUNDLE = new RegExp(
  `${RegExp.escape(join(INSTALL_ROOT, 'dist'))}/([\\w-]+\\.cjs):(\\d+):(\\d+)`,
  'g',
);

/** Replaces the places in bundles with those in the sources. A package has no sources, and an outdated bundle has no map. */
export function toSourceStack(stack: string): string {
  if (!isCheckout()) return stack;
  const maps = new Map<string, SourceMap | undefined>();
  return stack.replace(PLACE_IN_BUNDLE, (place, bundle: string, line: string, column: string) => {
    const origin = maps
      .getOrInsertComputed(bundle, createSourceMap)
      ?.findOrigin(Number(line), Number(column));
    if (origin === undefined || !('fileName' in origin)) return place;
    return `${relative('.', join(INSTALL_ROOT, origin.fileName))}:${origin.lineNumber}:${origin.columnNumber}`;
  });
}

function createSourceMap(bundle: string): SourceMap | undefined {
  // Imports would load these at each start.
  const { execFileSync } = process.getBuiltinModule('node:child_process');
  const { SourceMap } = process.getBuiltinModule('node:module');
  return attempt(() => {
    const json = execFileSync(process.execPath, ['src/api/pack/bundle.mjs', '--map', bundle], {
      cwd: INSTALL_ROOT,
      encoding: 'utf8',
      maxBuffer: Infinity,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return new SourceMap(JSON.parse(json));
  });
}
