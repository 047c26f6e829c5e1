import { writtenValue } from '../../base/model/operation.ts';
import { findMax } from '../../check/collections.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';

// These repeat what `memory-policy.ts` states, to keep the checker independent.
const RESERVE_PERCENT = 110;
const CEILING_PERCENT = 150;
const UNSETTLED_TOMBSTONES = 512;
const LINEAGE_ENTRY_BYTES = 180;
/** A record, a promise and three entries of a lineage, without the key and the value. */
const WRITE_BYTES = 220 + 280 + 3 * LINEAGE_ENTRY_BYTES;

/**
 * Checks that the data of no node passes the end of its reserve by more than the lineages of the latest deletions, and
 * the writes that were in progress at one time. From the first change of the ring on, the ceiling of a handover replaces the reserve.
 */
export function checkMemoryLimit(trace: StoreTrace, limitBytes: number | undefined): Judgement {
  if (limitBytes === undefined)
    return { verdict: vacuous('the setting maxMemoryBytes is missing'), seen: 'no limit' };
  const writes = [...trace.requests.values()].filter(
    ({ requested }) => requested[0]?.event.operation.kind !== 'read',
  );
  const extraBytes =
    LINEAGE_ENTRY_BYTES * Math.min(UNSETTLED_TOMBSTONES, countDeletedKeys(writes)) +
    findPeakOfOpenBytes(writes);
  const changedAt = trace.adoptedEpochs.find(({ note }) => note.target !== undefined)?.position ?? Infinity;
  const peaks = trace.memoryPeaks.map((peak) => {
    const percent = peak.position < changedAt ? RESERVE_PERCENT : CEILING_PERCENT;
    return { peak, allowedBytes: Math.floor((limitBytes * percent) / 100) + extraBytes };
  });
  const getExcess = ({ peak, allowedBytes }: (typeof peaks)[number]): number =>
    peak.note.bytes - allowedBytes;
  const worst = findMax(peaks, (a, b) => getExcess(a) - getExcess(b));
  if (worst === undefined) return { verdict: vacuous('no node was ever full'), seen: 'no peak' };
  const { peak, allowedBytes } = worst;
  const seen = `at most ${peak.note.bytes} of ${allowedBytes} bytes`;
  if (peak.note.bytes <= allowedBytes) return { verdict: holds, seen };
  const why = `node ${peak.event.node} held ${peak.note.bytes} bytes, but its limit of ${limitBytes} allows ${allowedBytes}`;
  return { verdict: broken({ kind: 'a node beyond its reserve', why, events: [peak.event] }), seen };
}

function countDeletedKeys(writes: readonly StoreRequest[]): number {
  const keys = writes.flatMap(({ requested: [call], replied: [reply] }) =>
    call === undefined ||
    writtenValue(call.event.operation) !== null ||
    reply?.event.outcome.kind === 'failed'
      ? []
      : [call.event.operation.key],
  );
  return new Set(keys).size;
}

/** A write that its client has given up counts until then, since its coordinator has an earlier deadline. */
function findPeakOfOpenBytes(writes: readonly StoreRequest[]): number {
  const changes = writes.flatMap(({ requested: [call], replied, gaveUp }) => {
    if (call === undefined) return [];
    const { operation } = call.event;
    const bytes = WRITE_BYTES + 2 * operation.key.length + (writtenValue(operation)?.length ?? 0);
    const end = replied[0] ?? gaveUp[0];
    return [{ position: call.position, bytes }, ...(end ? [{ position: end.position, bytes: -bytes }] : [])];
  });
  let [openBytes, peakBytes] = [0, 0];
  for (const { bytes } of changes.sort((a, b) => a.position - b.position)) {
    openBytes += bytes;
    peakBytes = Math.max(peakBytes, openBytes);
  }
  return peakBytes;
}
