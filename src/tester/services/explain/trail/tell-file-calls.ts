/** Puts the last calls on files before a crash into words that need no knowledge of Orrery. */

import { must } from '../../../../base/lib/assert.ts';
import { formatCount } from '../../../../base/lib/words.ts';
import { formatByteCount, formatDroppedFile } from '../../../../sim/trace/disk-event.ts';
import { sanitize } from '../../../../sim/trace/format/name.ts';
import type { Wording } from '../../../../sim/trace/format/wording.ts';
import { type Crash, type FileCall, isLost } from './file-calls.ts';

export interface FileCallTable {
  readonly title: string;
  readonly rows: readonly Row[];
}

type Row = readonly [call: string, subject: string, fate: string];

/** Writes to one file with one fate, or any other single call. */
type Series = [FileCall, ...FileCall[]];

const LAST_ROWS = 7;
const MAX_EARLIER_LOSSES = 2;
const CALL_NAMES = {
  write: 'write',
  resize: 'truncate',
  rename: 'rename',
  unlink: 'unlink',
  create: 'create',
};

/** @param lastCount how many of the last calls are shown, beside those around the first loss */
export function tellFileCalls(
  crashes: readonly Crash[],
  { name, time }: Wording,
  lastCount = LAST_ROWS,
): readonly FileCallTable[] {
  return crashes.flatMap(({ host, period, calls, paths, otherLosses }) => {
    const isKill = period.condition === 'stopped';
    const all = joinWrites(calls);
    const firstLoss =
      calls.find((call) => isLost(call) && paths.includes(call.event.path)) ?? calls.find(isLost);
    const lossIndex = all.findIndex((series) => series.some((call) => call === firstLoss));
    // What has survived just after the first loss often relies on the lost call.
    const shown = all.filter(
      (_, index) => index >= all.length - lastCount || (firstLoss && Math.abs(index - lossIndex) <= 1),
    );
    const rows = [
      ...otherLosses
        .slice(0, MAX_EARLIER_LOSSES)
        .map((file): Row => ['earlier', sanitize(formatDroppedFile(file)), 'LOST: it was not synced']),
      ...shown.flatMap((series, index): readonly Row[] => {
        const row: Row = [
          CALL_NAMES[series[0].event.kind],
          sanitize(formatSubject(series)),
          formatFate(series[0], isKill),
        ];
        return index > 0 && all[all.indexOf(series) - 1] !== shown[index - 1] ? [['…', '', ''], row] : [row];
      }),
    ];
    const title = `The last calls of ${name(host)} on its files, before ${isKill ? 'its process ends' : 'its power fails'} at ${time(period.from.tick)}`;
    return rows.length === 0 ? [] : { title, rows };
  });
}

function joinWrites(calls: readonly FileCall[]): readonly Series[] {
  const all: Series[] = [];
  for (const call of calls) {
    const last = all.at(-1);
    if (last && continues(must(last.at(-1), 'a call'), call)) last.push(call);
    else all.push([call]);
  }
  return all;
}

function continues({ event: a, fate, wasSyncing }: FileCall, { event: b, ...next }: FileCall): boolean {
  const isAlike = a.file === b.file && fate === next.fate && wasSyncing === next.wasSyncing;
  return isAlike && a.kind === 'write' && b.kind === 'write' && b.offset === a.offset + a.bytes.length;
}

function formatSubject(series: Series): string {
  const [{ event }] = series;
  if (event.kind === 'rename') return `${event.oldPath ?? 'a file'} to ${event.path}`;
  if (event.kind === 'resize') return `${event.path} to ${formatByteCount(event.size)}`;
  if (event.kind !== 'write') return event.path;
  const { path, offset, oldSize = offset } = event;
  const size = series.reduce(
    (sum, one) => sum + (one.event.kind === 'write' ? one.event.bytes.length : 0),
    0,
  );
  const place = offset === oldSize ? '' : offset === 0 ? ' over its start' : ` at offset ${offset}`;
  const calls = series.length > 1 ? ` in ${formatCount(series.length, 'call')}` : '';
  return `${path}, ${formatByteCount(size)}${place}${event.isMapped ? ' through a mapping, at an unknown time' : calls}`;
}

function formatFate(call: FileCall, isKill: boolean): string {
  switch (call.fate) {
    case 'synced':
      return 'synced';
    case 'stored':
      return call.event.kind === 'write'
        ? 'not synced; the kernel has stored it since, or it was truncated'
        : 'on the disk';
    case 'kept':
      return isKill ? 'kept' : 'kept, though not synced';
    case 'torn':
      return `PARTLY LOST: ${formatReason(call)}`;
    case 'lost':
      return `LOST: ${formatReason(call)}`;
  }
}

function formatReason({ event: { kind }, wasSyncing, damage }: FileCall): string {
  if (kind !== 'write' && kind !== 'resize') return 'the folder was not yet synced';
  if (wasSyncing && damage?.cause === 'evicted') return 'its sync had failed, and its page was then evicted';
  if (wasSyncing)
    return damage?.cause === 'failed-sync' ? 'its sync had failed' : 'its sync had not completed';
  return damage?.cause === 'outside-range' ? 'only another range was synced' : 'the file was not synced';
}
