/** Reads what the `init` field of a database names. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { compareText } from '../../../base/lib/order.ts';
import { missingFileError } from '../../../base/os/missing-file.ts';
import { badInput } from '../../../base/os/user-error.ts';

/** All init files of a service together. They are held in memory, and sent to the workers of a sweep. */
const MAX_BYTES = 128 << 20;

export interface InitFile {
  /** Where it is while the database is prepared. Each entry of `init` has a folder of its own. */
  readonly path: string;
  readonly base64: string;
  /** `named` must be a script. Of a folder, the `listed` files run if they are scripts, and `nested` ones do not. */
  readonly source: 'named' | 'listed' | 'nested';
}

/**
 * Returns the files in the order in which they run: those of a folder by name, as in a Docker image.
 * @throws UserError if one is missing, or they are too large
 */
export function readInitFiles(entries: readonly string[], scenarioFolder: string): readonly InitFile[] {
  let remainingBytes = MAX_BYTES;
  const read = (real: string, path: string, source: InitFile['source']): readonly InitFile[] => {
    const status = statSync(real, { throwIfNoEntry: false });
    if (status === undefined) throw missingFileError(real, 'a script, or a folder of scripts, for init');
    if (status.isDirectory() && source !== 'named') return readFolder(real, path, 'nested');
    if (!status.isFile()) return [];
    const bytes = status.size > remainingBytes ? undefined : readContent(real, remainingBytes);
    if (bytes === undefined)
      throw badInput(`${real}: the init files are larger than ${MAX_BYTES >> 20} MB; start with less data`);
    remainingBytes -= bytes.length;
    return [{ path: path.replace(/(?<=\.sql)\.gz$/, ''), base64: bytes.toString('base64'), source }];
  };
  const readFolder = (real: string, path: string, source: InitFile['source']): readonly InitFile[] =>
    readdirSync(real)
      .sort(compareText)
      .flatMap((name) => read(join(real, name), join(path, name), source));
  return entries.flatMap((entry, index) => {
    const [real, folder] = [resolve(scenarioFolder, entry), `init${index + 1}`];
    return statSync(real, { throwIfNoEntry: false })?.isDirectory()
      ? readFolder(real, folder, 'listed')
      : read(real, join(folder, basename(real)), 'named');
  });
}

/** Unpacks `.sql.gz`. Returns undefined if that makes it too large. */
function readContent(path: string, maxBytes: number): Buffer | undefined {
  const bytes = readFileSync(path);
  try {
    return path.endsWith('.sql.gz') ? gunzipSync(bytes, { maxOutputLength: maxBytes }) : bytes;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw badInput(`${path}: not a valid gzip file`);
  }
}
