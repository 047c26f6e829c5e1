import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { badInput } from '../user-error.ts';

/** A `tsconfig.json` may have comments, so it is searched and not parsed. A line that begins as a comment is skipped. */
const SETTING = /^(?!\s*\/[/*]).*"emitDecoratorMetadata"\s*:\s*(true|false)/m;
const EXTENDS = /^(?!\s*\/[/*]).*"extends"\s*:\s*"(\.[^"]*?)(?:\.json)?"/m;

/**
 * Only the compiler of TypeScript knows the types that `emitDecoratorMetadata` records. Without them, dependency injection
 * silently passes `undefined`. Source: esbuild's documentation, "No type system".
 * @param path the main file of a service with decorators
 * @throws UserError if its `tsconfig.json` has that setting
 */
export function refuseDecoratorMetadata(path: string): void {
  const seen = new Set<string>();
  for (let config = findConfig(dirname(path)); existsSync(config) && !seen.has(config); ) {
    seen.add(config);
    const text = readFileSync(config, 'utf8');
    const [, setting] = SETTING.exec(text) ?? [];
    if (setting === 'true')
      throw badInput(
        `${path}: its decorators need emitDecoratorMetadata, which only tsc has; compile the service, and name the compiled file`,
      );
    const [, base] = EXTENDS.exec(text) ?? [];
    if (setting !== undefined || base === undefined) return;
    config = resolve(dirname(config), `${base}.json`);
  }
}

/** The nearest `tsconfig.json` above a folder; one that does not exist if there is none. */
function findConfig(folder: string): string {
  const config = join(folder, 'tsconfig.json');
  return existsSync(config) || dirname(folder) === folder ? config : findConfig(dirname(folder));
}
