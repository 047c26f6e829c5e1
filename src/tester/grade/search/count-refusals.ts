import { writtenValue } from '../../../base/model/operation.ts';
import { RANDOM_VALUE_LENGTH } from '../../../sim/clients/draw-operation.ts';
import type { DiskEvent, Refusal } from '../../../sim/trace/disk-event.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';

/**
 * Counts the writes and syncs of data files that have failed. A file of messages does not count: that is one which is
 * written, but never with a value, in a store whose values can be seen in other files.
 */
export function countRefusals(
  refusals: readonly Refusal[],
  disks: readonly DiskEvent[],
  events: readonly RareEvent[],
): number {
  if (refusals.length === 0) return 0;
  const values = new Set(events.map((event) => event.kind === 'requested' && writtenValue(event.operation)));
  const word = new RegExp(`(?=([a-z]{${RANDOM_VALUE_LENGTH}}))`, 'g');
  const [paths, dataPaths] = [new Map<string, string>(), new Set<string>()];
  for (const event of disks) {
    if (event.kind !== 'write') continue;
    paths.set(`${event.host} ${event.file}`, event.path);
    if (!dataPaths.has(event.path) && [...event.bytes.matchAll(word)].some(([, one = '']) => values.has(one)))
      dataPaths.add(event.path);
  }
  return refusals.filter(({ host, file }) => {
    const path = paths.get(`${host} ${file}`);
    return path === undefined || dataPaths.size === 0 || dataPaths.has(path);
  }).length;
}
