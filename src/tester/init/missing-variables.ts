/** Variables that an application reads, and for which no file has a value. */
import { PASSWORD } from '../services/load/hide-secret.ts';
import type { Application } from './draft.ts';
import type { Folder } from './folder.ts';
import { isExample, makeUpValue } from './variables.ts';

const SOURCE_FILE = /\.([cm]?[jt]s|py|rb|go|php|prisma)$/;
const MAX_SOURCE_FILES = 2000;
/** As in `process.env.A`, `os.environ["A"]`, `ENV.fetch("A")` and `os.Getenv("A")`. */
const READ_VARIABLE = /(?:process\.env\.|(?:env|environ|ENV)(?:\.get|\.fetch)?[[(]\s*["'])([A-Z]\w*)/g;

/** Lists those that its source reads by name, and those that an example leaves empty. */
export function listMissingVariables(
  { cwd, env, inherited }: Application,
  project: Folder,
): readonly string[] {
  const folder = project.open(cwd);
  const read = folder
    .listSources(3)
    .filter((file) => SOURCE_FILE.test(file))
    .slice(0, MAX_SOURCE_FILES)
    .flatMap((file) => [...folder.peek(file).matchAll(READ_VARIABLE)].map(([, name = '']) => name));
  const empty = [...inherited].flatMap(([name, { value, file = '' }]) =>
    value === '' && isExample(file) ? [name] : [],
  );
  return [...new Set([...empty, ...read.filter((name) => !inherited.has(name))])].filter(
    (name) => name !== 'PORT' && (env.get(name) === '' ? empty.includes(name) : !env.has(name)),
  );
}

/** Returns a value that passes the usual validation. */
export function makeUpSetting(name: string): string {
  if (/PORT$/.test(name)) return '1025';
  if (/(^|_)ENV$/.test(name)) return 'development';
  if (/HOST$/.test(name)) return 'localhost';
  if (/UR[IL]$/.test(name)) return 'http://localhost';
  return makeUpValue(name) || PASSWORD;
}
