import { groupBy } from '../../../check/collections.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { formatKey, formatValue, nodeName, sanitize } from '../../../sim/trace/format/name.ts';
import type { Recording } from '../../explain/recording.ts';
import { describeEvent } from '../../run/trace.ts';
import { type Holding, simulateStoredRecords } from '../recording/stored-records.ts';

const MAX_STEPS = 40;

/** Explains an impossible state of a key by its writes, the faults, and each change of a copy. It simulates the run again. */
export function formatKeyStory({ scenario, events, judged }: Recording): readonly string[] {
  const key = judged.facts?.violations.find((violation) => violation.key !== undefined)?.key;
  if (key === undefined) return [];
  const writes = new Set<number>();
  const steps = events.flatMap((event) => {
    if (event.kind === 'requested' && event.operation.key === key && event.operation.kind !== 'read')
      writes.add(event.request);
    const isWrite = (event.kind === 'requested' || event.kind === 'replied') && writes.has(event.request);
    const isFault = writes.size > 0 && event.kind !== 'noted' && readFaultChange(event) !== undefined;
    return isWrite || isFault ? [{ tick: Number(event.tick), text: describeEvent(event) }] : [];
  });
  const holdings = simulateStoredRecords(scenario, [key]).holdings.get(key) ?? [];
  for (const [node, changes] of groupBy(holdings, (holding) => holding.node))
    for (const [index, change] of changes.entries())
      if (formatCopy(change) !== formatCopy(changes[index - 1]))
        steps.push({ tick: change.tick, text: `${nodeName(node)} now holds ${formatCopy(change)}` });
  const shown = steps.sort((a, b) => a.tick - b.tick).slice(-MAX_STEPS);
  return [
    '',
    `  what happened to ${formatKey(key)}${shown.length < steps.length ? `, in its last ${MAX_STEPS} steps` : ''}:`,
    ...shown.map(({ tick, text }) => `  tick ${`${tick}`.padStart(3)}  ${sanitize(text)}`),
  ];
}

function formatCopy(holding: Holding | undefined): string {
  if (holding === undefined || holding.version === '') return 'no copy';
  return holding.value === null ? 'a tombstone' : formatValue(holding.value);
}
