import type { StateNote } from '../kinds.ts';
import { sanitize, shorten } from './name.ts';

const MAX_FAILURE_LENGTH = 300;

/** Formats the result of a `state` command, to follow the name of its host. */
export function formatState({ outcome, text }: StateNote): string {
  return outcome === 'failed'
    ? `fails to run ${shorten(text, MAX_FAILURE_LENGTH)}`
    : `has the state ${sanitize(JSON.stringify(text))}`;
}
