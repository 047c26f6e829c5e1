/**
 * Each way to break two sound stores by removing one sync, or by swapping two neighbouring calls.
 *
 * Edits that lose nothing under the rules of `survivors.ts` are left out. Metadata survives in order, so the syncs of the
 * folder may be removed or moved. So may the sync of the emptied log, since replaying that log is harmless.
 */
import { assert } from '../../../src/base/lib/assert.ts';

type Edit = (source: string) => string;

/** Changes the line that has this text, and the lines after it. */
function editAt(text: string, change: (lines: string[]) => string[]): Edit {
  return (source) => {
    const lines = source.split('\n');
    const index = lines.findIndex((line) => line.includes(text));
    assert(index >= 0, `the store has ${text}`);
    return [...lines.slice(0, index), ...change(lines.slice(index))].join('\n');
  };
}

const removeSync = (text: string): Edit =>
  editAt(text, (lines) => [lines.join('\n').replace(/f(data)?sync\(\w+\)/, '0')]);
/** Moves the line after the one with this text. */
const moveNext = (text: string, distance: number): Edit =>
  editAt(text, (lines) => lines.toSpliced(1, 1).toSpliced(1 + distance, 0, ...lines.slice(1, 2)));

export const EDITS: Readonly<Record<'snapshots' | 'pages', Readonly<Record<string, Edit>>>> = {
  snapshots: {
    'no sync of the log': removeSync('write(log_file'),
    'no sync of the snapshot': removeSync('write(file'),
    'no sync at the start': removeSync('ftruncate(log_file, logged'),
    'the log is synced before its write': moveNext('write(log_file', -1),
    'the log is synced after the reply': moveNext('write(log_file', 1),
    'the snapshot is synced before its write': moveNext('write(file', -1),
    'the snapshot is synced after its rename': (source) =>
      moveNext('write(file', 3)(moveNext('write(file', 3)(source)),
  },
  pages: {
    'no sync of the log': removeSync('put(&entry'),
    'no sync of the table': removeSync('put(entries'),
    'no sync of the header': removeSync('(!is_header_first)'),
    'no sync at the start': removeSync('ftruncate('),
    'the log is synced before its write': moveNext('put(&entry', -1),
    'the log is synced after the reply': moveNext('put(&entry', 1),
    'the table is synced before its write': moveNext('put(entries', -1),
    'the table is synced after the header is written': moveNext('put(entries', 1),
    'the header is synced before its write': moveNext('(!is_header_first)', -1),
  },
};
