/** Reads the `.env` files of a project, and decides what a scenario may show of each value. */

import { basename, dirname } from 'node:path';
import { withinLimits } from '../../base/os/user-error.ts';
import { parseComposeEnv, parseNodeEnv } from '../services/load/env-file.ts';
import { ENV_REFERENCE, readEnvText } from '../services/load/env-files.ts';
import { hideSecret, PASSWORD } from '../services/load/hide-secret.ts';
import type { Folder } from './folder.ts';

export interface Variable {
  /** As Compose reads it. It may be a secret. */
  readonly value: string;
  /** What a scenario may have in its place: the value, a reference to it, or a URL with another password. */
  readonly shown: string;
  readonly file?: string;
  /** As `envFile` reads it. */
  readonly literal?: string | undefined;
}

export type Variables = ReadonlyMap<string, Variable>;

/** Frameworks demand 32 characters of a key. */
const KEY = 'simulated-secret-0123456789abcdef';

const EXAMPLE_FILE =
  /^(?=.*env)(.*[._-](example|sample|template|dist|defaults?)|\.?(example|sample)\.env|\.?env[._-](example|sample)[._-]\w+)$/;

export function isExample(file: string): boolean {
  return EXAMPLE_FILE.test(basename(file));
}

/** Returns the path of a file of variables, or else that of one that can stand in for it. */
export function findEnvFile(project: Folder, path: string): string | undefined {
  const [folder, name] = [project.open(dirname(path)), basename(path)];
  const examples = folder
    .list()
    .filter(isExample)
    .sort((a, b) => a.length - b.length);
  const own = examples.filter((example) => example.startsWith(name));
  // A Dockerfile may choose among several examples.
  const copies = folder.peek('Dockerfile').matchAll(/\b(?:cp|COPY) +(\S+) +(?:\.\/)?([\w.-]+)/g);
  const copied = [...copies].flatMap(([, source = '', target]) => (target === name ? [source] : []));
  const found = folder.find(
    name,
    `${name}.local`,
    ...copied,
    ...own,
    '.env',
    ...examples,
    '.env.development',
  );
  return found && folder.name(found);
}

/** Reads files of variables. Later ones win, and may refer to earlier ones and to `outer`. */
export function readEnvFiles(
  project: Folder,
  files: readonly string[],
  outer: Variables = new Map(),
): Variables {
  const variables = new Map<string, Variable>();
  for (const file of files) {
    const text = readEnvText(project.locate(file));
    const literals = parseNodeEnv(text);
    const values = withinLimits(file, () =>
      parseComposeEnv(
        text,
        (other) => outer.get(other)?.value,
        (other) => variables.get(other)?.value,
      ),
    );
    for (const [name, value] of values)
      variables.set(name, { value, shown: hideSecret(name, value), file, literal: literals.get(name) });
  }
  return variables;
}

/** Returns a value for a variable that has none. Few applications start without their secrets. */
export function makeUpValue(name: string): string {
  // A mail client refuses to log in without a name.
  if (/PASSWORD|(?:MAIL|SMTP)_USER(?:NAME)?$/i.test(name)) return PASSWORD;
  return /SECRET|SALT/i.test(name) ? KEY : '';
}

/** Lists the variables of `.env` files to which a text refers. */
export function listReferences(text: string): readonly string[] {
  return [...text.matchAll(ENV_REFERENCE)].map(([, name = '']) => name);
}
