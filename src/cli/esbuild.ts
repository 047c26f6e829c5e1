/** Helpers for the commands that bundle code with esbuild at run time. */

import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as Esbuild from 'esbuild';
import { must } from '../lib/assert.ts';
import { badInput } from './user-error.ts';

/** The start of the sentence that says what esbuild is missing for. */
const NEEDED_BY = {
  mutants: 'mutants need',
  protocol: "a protocol of one's own needs",
  services: 'services need',
};

/**
 * Lazily loads esbuild from the installation in `home`.
 * @throws UserError if it is not installed
 */
export function loadEsbuild(home: string, feature: keyof typeof NEEDED_BY): typeof Esbuild {
  try {
    return createRequire(join(home, 'package.json'))('esbuild') as typeof Esbuild;
  } catch {
    throw badInput(
      `${home}: esbuild is not installed; ${NEEDED_BY[feature]} what npm ci installs for development`,
    );
  }
}

/** Returns the text of the output file whose name ends with `extension`. */
export function getOutputText({ outputFiles }: Esbuild.BuildResult, extension: '.js' | '.map'): string {
  const output = outputFiles?.find(({ path }) => path.endsWith(extension));
  return must(output, `a bundle that ends with ${extension}`).text;
}

/** Returns the errors of a failed build. Empty for any other exception. */
export function listBuildErrors(error: unknown): readonly Esbuild.Message[] {
  return (error as Partial<Esbuild.BuildFailure>).errors ?? [];
}

/** Formats the `file:line:column` of a build error, or returns `entryPath` if it has no location. */
export function formatErrorPosition({ location }: Esbuild.Message, entryPath: string): string {
  // esbuild's columns are 0-based.
  return location === null ? entryPath : `${location.file}:${location.line}:${location.column + 1}`;
}
