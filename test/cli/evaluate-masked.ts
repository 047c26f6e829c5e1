import { execFileSync } from 'node:child_process';

const MODULES = ['base/os/secrets', 'runner/search/accepted/accepted-keys', 'runner/report/terminal/story'];

/** The masker belongs to the process, and other tests share this one. */
export function evaluate(code: string, ...moreModules: readonly string[]): unknown {
  const urls = [...MODULES, ...moreModules].map((name) => new URL(`../../src/${name}.ts`, import.meta.url));
  const script = `for (const url of ${JSON.stringify(urls)}) Object.assign(globalThis, await import(url));
addSecrets(['Ab3dE9xQ', 'Zk4mP0sT', 'Qq7old2x', 'red fox 42'], ['Qq7old2x']);
console.log(JSON.stringify(eval(process.argv[1])));`;
  return JSON.parse(
    execFileSync(process.execPath, ['--input-type=module', '-e', script, code], { encoding: 'utf8' }),
  );
}
