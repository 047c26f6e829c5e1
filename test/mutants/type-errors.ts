import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { must } from '../../src/base/lib/assert.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { applyMutant, type Mutant } from './mutant.ts';

/** Less strict than the build, because a mutant may leave code unused or unreachable. */
const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  types: [],
  module: ts.ModuleKind.NodeNext,
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
  allowUnreachableCode: true,
};

/**
 * Returns the compiler's errors in the mutated files, each as `name of the mutant: message`. The bundler checks
 * no types, so a replacement with an outdated name would throw, and that would count as catching the mutant.
 *
 * Each mutated file is compiled from memory, under a new name beside its original, so one program checks all.
 */
export function findTypeErrors(mutants: readonly Mutant[]): readonly string[] {
  const mutatedFiles = mutants.map((mutant, index) => {
    const originalPath = join(repositoryRoot, mutant.file);
    const text = must(applyMutant(mutant, readFileSync(originalPath, 'utf8')), 'text of', mutant.name);
    return { name: mutant.name, path: originalPath.replace(/\.ts$/, `.${index}.ts`), text };
  });
  const textsByPath = new Map(mutatedFiles.map(({ path, text }) => [path, text]));
  const host = ts.createCompilerHost(OPTIONS);
  host.readFile = (path) => textsByPath.get(path) ?? ts.sys.readFile(path);
  const program = ts.createProgram([...textsByPath.keys()], OPTIONS, host);
  return mutatedFiles.flatMap(({ name, path }) => {
    const file = must(program.getSourceFile(path), 'mutated file', path);
    const errors = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
    return errors.map(({ messageText }) => `${name}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`);
  });
}
