import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as Esbuild from 'esbuild';
import { badInput } from './user-error.ts';

/**
 * Lazily loads esbuild from the installation in `home`.
 * @param purpose subject and verb for the error message, such as `mutants need`
 * @throws UserError if it is not installed
 */
export function loadEsbuild(home: string, purpose: string): typeof Esbuild {
  try {
    return createRequire(join(home, 'package.json'))('esbuild') as typeof Esbuild;
  } catch {
    throw badInput(`${home}: esbuild is not installed; ${purpose} what npm ci installs for development`);
  }
}
