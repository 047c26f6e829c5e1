/** Reads the files of a zip file that a student has handed in. */
import { posix } from 'node:path';
import zlib, { type ZipEntry, type ZipFile } from 'node:zlib';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { badInput, undecided } from '../../base/os/user-error.ts';
import type { Files } from './submission-files.ts';

const MAX_MIB = 256;
const MAX_FILES = 10_000;
/** What macOS and Git add to a folder. */
const CLUTTER = /(^|\/)(__MACOSX\/|\.git\/|\._|\.DS_Store$)/;
const LEADS_OUTSIDE = /^(\/|\.\.(\/|$)|[a-z]:)|\0/i;

/** @throws UserError of input if the file is damaged or too large, or if a path leads out of it */
export function readZip(path: string): { readonly files: Files; readonly links: readonly string[] } {
  let zip: ZipFile | undefined;
  try {
    zip = openZip(path);
    const entries = listEntries(zip, path);
    const files = entries.filter(([, { isFile }]) => isFile);
    return {
      files: new Map(files.map(([name, entry]) => [name, entry.contentSync()])),
      links: entries.filter(([, { isSymlink }]) => isSymlink).map(([name]) => name),
    };
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.syscall !== undefined) throw undecided(`${path}: ${describeSystemError(error)}`);
    throw badInput(`${path} cannot be unpacked: ${error.message}; pack it again, as a plain zip file`);
  } finally {
    zip?.closeSync();
  }
}

function listEntries(zip: ZipFile, path: string): readonly (readonly [string, ZipEntry])[] {
  const entries = [...zip.entriesSync()]
    // Some programs for Windows write backslashes.
    .map(([name, entry]) => [posix.normalize(name.replaceAll('\\', '/')), entry] as const)
    .filter(([name]) => !name.endsWith('/') && !CLUTTER.test(name));
  const [outside] = entries.find(([name]) => LEADS_OUTSIDE.test(name)) ?? [];
  if (outside !== undefined)
    throw badInput(
      `${path} has the path ${outside}, which leads out of it; pack the solution's folder alone`,
    );
  // Node unpacks no more than the size that an entry declares.
  const bytes = entries.reduce((sum, [, { size }]) => sum + size, 0);
  if (bytes > MAX_MIB * 2 ** 20 || entries.length > MAX_FILES)
    throw badInput(`${path} holds more than ${MAX_MIB} MiB or ${MAX_FILES} files; pack only the sources`);
  return entries;
}

function openZip(path: string): ZipFile {
  if (zlib.ZipFile === undefined) throw undecided(`${path}: unpack it, or update to Node 26.8 or newer`);
  // Node warns that this interface is experimental, which is nothing that a user could act on.
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return zlib.ZipFile.openSync(path);
  } finally {
    process.emitWarning = emitWarning;
  }
}
