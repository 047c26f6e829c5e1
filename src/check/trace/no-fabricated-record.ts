import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds } from '../verdict.ts';
import type { Copy } from './survey.ts';
import { findCopiesByKey, toSurveyEvent } from './survey.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import { formatVersion } from './writes.ts';
import { WrittenValues } from './written-values.ts';

/**
 * Checks that every record on a live node at the end of the run comes from a client write that did not fail.
 */
export function checkNoFabricatedRecord(trace: TraceIndex): Judgement {
  const copies = [...findCopiesByKey(trace).values()].flat();
  return { verdict: judge(copies, new WrittenValues(trace)), seen: count(copies.length, 'copy', 'copies') };
}

function judge(copies: readonly Copy[], writtenValues: WrittenValues): Verdict<TraceWitness> {
  for (const copy of copies) {
    const { key, version, value } = copy.record;
    const fabrication = writtenValues.findFabrication(key, version, value);
    if (fabrication === undefined) continue;
    const copyText = `node ${copy.node} holds ${value === null ? 'a deletion' : `'${value}'`} of ${key} as ${formatVersion(version)}`;
    if (fabrication.kind === 'never-written') {
      const events = [
        ...(fabrication.writer?.requested ?? []).map(({ event }) => event),
        toSurveyEvent(copy),
      ];
      return broken({
        kind: 'a record that nobody wrote',
        why: `${copyText}, which no client wrote`,
        events,
      });
    }
    const { requested, replied } = fabrication.request;
    const writeEvents = [requested[0]?.event, replied[0]?.event].filter((event) => event !== undefined);
    return broken({
      kind: 'a record of a write that failed',
      why: `${copyText}, whose write was answered as failed`,
      events: [...writeEvents, toSurveyEvent(copy)],
    });
  }
  return holds;
}
