import { dirname } from 'node:path';
import type { Folder } from '../folder.ts';

interface Prisma {
  /** Its text, which may come from a folder of files. */
  readonly schema: string | undefined;
  readonly hasMigrations: boolean;
  readonly seed: string | undefined;
}

const CONFIG_FILES = ['prisma.config', '.config/prisma'].flatMap((name) =>
  ['js', 'ts', 'mjs', 'cjs', 'mts', 'cts'].map((extension) => `${name}.${extension}`),
);

/** The configuration is a program, which is not run. Only literal texts are read, also within a call such as `path.join`. */
export function readPrisma(folder: Folder): Prisma {
  const file = folder.find(...CONFIG_FILES) ?? '';
  const config = folder.peek(file).replaceAll(/^[ \t]*\/\/.*/gm, '');
  const read = (key: string): string | undefined => {
    const [, value = ''] =
      new RegExp(
        String.raw`\b${key}['"]?:\s*((['"\x60]).*?\2|[\w.]*(?:join|resolve)\((?:\(\)|[^)])*\))`,
      ).exec(config) ?? [];
    return value.includes('${')
      ? undefined
      : value
          .match(/(['"`]).*?\1/g)
          ?.map((text) => text.slice(1, -1))
          .join('/');
  };
  const base = folder.open(dirname(file));
  const path = base.locate(read('schema') ?? folder.locate('prisma/schema.prisma'));
  const home = folder.open(folder.hasFolder(path) ? path : dirname(path));
  const files = folder.hasFolder(path)
    ? home.listSources(1).filter((name) => name.endsWith('.prisma'))
    : [path];
  return {
    schema: home.find(...files) && files.map((name) => home.read(name)).join('\n'),
    // `dotenv` has an option `path` too.
    hasMigrations: base.hasFolder(
      read(String.raw`migrations['"]?:\s*\{[^{}]*\bpath`) ?? home.locate('migrations'),
    ),
    seed: read('seed'),
  };
}
