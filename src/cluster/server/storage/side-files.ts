/** What a node stores beside `node.json`, in which earlier versions refuse unknown fields. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { tryParseJson } from '../../../base/lib/json.ts';
import { replaceFileSync } from './replace-file.ts';
import { StorageError } from './storage-error.ts';

const integer = v.pipe(v.number(), v.safeInteger());
const text = v.optional(v.string());

const SCHEMAS = {
  /** See `ClusterFacts`. */
  'ring.json': v.object({ ring: text, clusterId: text, hasServed: v.optional(v.boolean()) }),
  /** See `StoredTime`. */
  'clock.json': v.object({ offset: integer, date: integer, incarnation: integer }),
};

type Name = keyof typeof SCHEMAS;
export type SideFile<N extends Name> = v.InferOutput<(typeof SCHEMAS)[N]>;

/** Returns undefined if the file does not exist. Throws `StorageError` if it is invalid. */
export function readSideFile<N extends Name>(folder: string, name: N): SideFile<N> | undefined {
  const path = join(folder, name);
  if (!existsSync(path)) return undefined;
  const parsed = v.safeParse(SCHEMAS[name], tryParseJson(readFileSync(path, 'utf8')));
  if (parsed.success) return parsed.output;
  throw new StorageError(
    'corrupt',
    `${path} cannot be read: delete it, and start the node while the others are running`,
  );
}

export function writeSideFile<N extends Name>(folder: string, name: N, content: SideFile<N>): void {
  replaceFileSync(join(folder, name), `${JSON.stringify(content)}\n`);
}

/** Returns undefined also if the node's last incarnation ran an earlier version, which follows the system clock. */
export function readStoredTime(folder: string, lastIncarnation: number): SideFile<'clock.json'> | undefined {
  const time = readSideFile(folder, 'clock.json');
  return time !== undefined && time.incarnation >= lastIncarnation ? time : undefined;
}
