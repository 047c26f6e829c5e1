import { basename, dirname, normalize } from 'node:path';
import type { Folder } from '../folder.ts';
import type { Stack } from './stack.ts';

export function readGoStack(folder: Folder): Stack | undefined {
  if (!folder.hasFile('go.mod')) return undefined;
  const manifest = folder.read('go.mod');
  const mainPackages = folder
    .listSources(3)
    .filter((file) => file.endsWith('.go') && /^package main\b/m.test(folder.peek(file)))
    .map((file) => (dirname(file) === '.' ? '.' : `./${dirname(file)}`));
  const usual = mainPackages.find((path) => /^\.$|server|api|app|web/.test(path)) ?? mainPackages[0];
  const moduleName = basename(/^module\s+(\S+?)(\/v\d+)?$/m.exec(manifest)?.[1] ?? 'server');
  const toBinary = (path: string): string => `bin/${path === '.' ? moduleName : basename(path)}`;
  const findPackage = (name: string): string =>
    mainPackages.find((path) => normalize(path) === normalize(name)) ??
    mainPackages.find((path) => basename(path) === basename(name.endsWith('.go') ? dirname(name) : name)) ??
    usual ??
    '.';
  return {
    mark: 'go.mod',
    dependencies: manifest.replace(/.*\/\/ indirect/g, ''),
    start: usual && `go run ${usual}`,
    port: 8080,
    migration: undefined,
    // The compiler, a reloader, or a binary that only the image has: each becomes a binary that is built here.
    adapt: (line) =>
      line
        .replace(/\bgo run (\S+)( \S+\.go)*/g, (_, path: string) => toBinary(findPackage(path)))
        .replace(/^(air|reflex|fresh|CompileDaemon)\b.*/, toBinary(findPackage('.')))
        .replace(/^(?!(?:ba)?sh |cd |\w+=)[\w./-]+(?= |$)/, (program) =>
          folder.hasFile(program) && program.includes('/') ? program : toBinary(findPackage(program)),
        ),
    listMissingSteps: (line) =>
      [...new Set(mainPackages)]
        .filter((path) => line.split(/\s/).includes(toBinary(path)) && !folder.hasFile(toBinary(path)))
        .map((path) => `go build -o ${toBinary(path)} ${path}`),
  };
}
