import { reportNote } from '../../../base/os/notes.ts';
import { maskText } from '../../../base/os/secrets.ts';
import type { NoteProgress } from '../hosting/services-code.ts';

/** The intervals between its lines grow. */
export function createProgressNotes(firstMs: number): NoteProgress {
  const startedAt = performance.now();
  let dueMs = firstMs;
  return (describe) => {
    const elapsedMs = performance.now() - startedAt;
    if (elapsedMs < dueMs) return;
    dueMs = elapsedMs * 1.25 + firstMs;
    reportNote(`after ${Math.round(elapsedMs / 1000)} s, ${maskText(describe())}\n`);
  };
}
