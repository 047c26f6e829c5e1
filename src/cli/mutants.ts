import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { must } from '../lib/assert.ts';
import { loadEsbuild } from './esbuild.ts';
import type { ExitStatus } from './exit-status.ts';
import { homeFolder } from './home.ts';
import { badInput, convertUserErrors } from './user-error.ts';

/** The flags of `mutants`. */
export interface MutantsRequest {
  /** If empty, all mutants are tested. */
  readonly names: readonly string[];
  /** Whether to test only the unchanged core. */
  readonly sound: boolean;
  readonly seeds: number;
  readonly shrink: boolean;
  readonly json: boolean;
  readonly markdown: boolean;
  readonly colour: boolean | undefined;
}

/** The exports of `test/mutants/command.ts`. */
export interface MutationTesting {
  readonly testMutants: (request: MutantsRequest) => Promise<ExitStatus>;
}

/**
 * Runs the mutation tests of the checkers. Mutants are made from the source code, so this only works in a
 * checkout: `test/mutants` is bundled on demand, and is not part of the program.
 * @throws UserError if the sources or the bundler are missing
 */
export async function testMutants(request: MutantsRequest): Promise<ExitStatus> {
  const home = homeFolder();
  const entry = join(home, 'test/mutants/command.ts');
  if (!existsSync(entry)) throw badInput(`${home}: no sources here; mutants are made of them, in a checkout`);
  const { buildSync } = loadEsbuild(home, 'mutants need');
  const { outputFiles } = buildSync({
    entryPoints: [entry],
    bundle: true,
    external: ['esbuild'],
    platform: 'node',
    target: 'node20',
    format: 'cjs',
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(entry).href) },
    write: false,
    logLevel: 'silent',
  });
  const { text } = must(outputFiles[0], 'a bundle');
  const module = { exports: {} };
  compileFunction(text, ['module', 'require'], { filename: entry })(module, createRequire(entry));
  return convertUserErrors(() => (module.exports as MutationTesting).testMutants(request));
}
