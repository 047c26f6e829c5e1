/** Reads plain files in the real folder of a host, as one table for each shape of path, with a row for each file. */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isPlaceholder } from '../native/host-folder.ts';
import { toShownPath } from '../native/project.ts';
import { type Row, toFileShape, toRow } from '../traffic/stored-data.ts';
import type { StoredTable, StoreReader } from './reader.ts';
import { StoreError } from './wire.ts';

/** A longer text is compared by its hash, as bytes are. */
const MAX_TEXT_BYTES = 4_000_000;

export interface FileSelection {
  readonly workingFolder: string;
  /** Where to look, with `*` for any part of a name. */
  readonly patterns: readonly string[];
  includes(path: string): boolean;
}

/** The records of the project's own files, which no run changes. */
const originals = new WeakMap<FileSelection, Map<string, string>>();

export function isBinaryFile(file: string): boolean {
  return asStoreError(
    () => lstatSync(file, { throwIfNoEntry: false })?.isFile() === true && !isText(readFileSync(file)),
  );
}

export function openFiles(folder: string, selection: FileSelection): StoreReader {
  const { workingFolder, patterns, includes } = selection;
  const known = originals.getOrInsertComputed(selection, () => new Map<string, string>());
  const tables = new Map<string, string[]>();
  asStoreError(() => {
    for (const file of new Set(
      patterns.flatMap((pattern) => expand(folder, resolve(workingFolder, pattern).split('/').slice(1))),
    )) {
      const path = toShownPath(file.slice(folder.length), workingFolder);
      if (!includes(path)) continue;
      const isOriginal = realpathSync.native(file) !== file;
      const record = (isOriginal && known.get(path)) || readRecord(path, file);
      if (isOriginal) known.set(path, record);
      const records = tables.getOrInsertComputed(toFileShape(path), () => []);
      records.push(record);
    }
  });
  const toTable = (name: string): StoredTable => ({
    schema: { name, noun: 'files', key: ['path'] },
    database: '',
    scope: '',
    path: name,
    toRow: parseRecord,
  });
  return {
    listTables: () => [...tables.keys()].map(toTable),
    readRecords: (wanted) => wanted.map(({ path }) => tables.get(path) ?? []),
  };
}

/** Counts the lines of the files whose paths have these shapes. */
export function countLines(folder: string, workingFolder: string, shapes: readonly string[]): number {
  return asStoreError(() =>
    shapes
      .flatMap((shape) => expand(folder, resolve(workingFolder, shape).split('/').slice(1)))
      .filter((file) => shapes.includes(toFileShape(toShownPath(file.slice(folder.length), workingFolder))))
      .reduce((sum, file) => sum + countBreaks(readFileSync(file)), 0),
  );
}

function countBreaks(bytes: Buffer): number {
  let count = 0;
  for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) count += 1;
  return count;
}

/** Lists files that may match. A link to outside of the project would lead to the machine's own files. */
function expand(path: string, [name, ...rest]: readonly string[]): readonly string[] {
  const own = lstatSync(path, { throwIfNoEntry: false });
  const status =
    own?.isSymbolicLink() && isPlaceholder(path) ? statSync(path, { throwIfNoEntry: false }) : own;
  if (name === undefined) return status?.isFile() ? [path] : [];
  if (!status?.isDirectory()) return [];
  const end = name.slice(name.lastIndexOf('*') + 1);
  const names =
    name === end
      ? [name]
      : readdirSync(path)
          .filter((entry) => entry.endsWith(end))
          .sort();
  return names.flatMap((entry) => expand(join(path, entry), rest));
}

function isText(bytes: Buffer): boolean {
  return !bytes.includes(0) && isUtf8(bytes);
}

function readRecord(path: string, file: string): string {
  const bytes = readFileSync(file);
  return JSON.stringify(
    bytes.length <= MAX_TEXT_BYTES && isText(bytes)
      ? { path, text: `${bytes}` }
      : { path, hash: createHash('sha256').update(bytes).digest('hex').slice(0, 32) },
  );
}

/** JSON is taken apart, and any other text is a list of lines. */
function parseRecord(record: string): Row {
  const { text, ...fields } = JSON.parse(record) as { readonly text?: string };
  if (text === undefined) return toRow(fields);
  const json = toRow({ content: text.trim() });
  const isJson = json[0]?.[0] !== 'content';
  return [
    ...toRow(fields),
    ...(isJson ? json : toRow({ lines: text === '' ? ['(empty)'] : text.replace(/\n$/, '').split('\n') })),
  ];
}

function asStoreError<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && 'code' in error)
      throw new StoreError(`a file cannot be read: ${error.code}`);
    throw error;
  }
}
