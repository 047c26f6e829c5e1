import { EventReader } from '../../../src/check/formats/event-reader.ts';
import { judgeEvents } from '../../../src/check/judge-events.ts';
import type { CheckOptions, HistoryCheckResult } from '../../../src/check/judged-events.ts';

/** Checks the history in a text, like the command `check`. */
export function judgeText(text: string, options?: CheckOptions): HistoryCheckResult {
  const reader = new EventReader();
  reader.push(text);
  reader.finish();
  return judgeEvents(reader.table, options);
}
