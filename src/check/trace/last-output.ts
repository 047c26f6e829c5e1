import { SEARCHED_LINES } from '../../base/lib/error-cause.ts';
import type { NodeId } from '../../base/model/ids.ts';
import type { RareEvent } from '../../sim/trace/event.ts';

type Line = Extract<RareEvent, { kind: 'noted' }>;

/** Very long lines are dropped earlier, but never so early that a program's last words would be lost. */
const MAX_CHARACTERS = 4_000_000;
const MIN_LINES = 100;

/** The last lines that each node has printed. */
export class LastOutput {
  readonly #logs = new Map<NodeId, { readonly lines: Line[]; characters: number }>();

  get(node: NodeId): readonly RareEvent[] | undefined {
    return this.#logs.get(node)?.lines;
  }

  add(line: Line): void {
    const log = this.#logs.getOrInsertComputed(line.node, () => ({ lines: [], characters: 0 }));
    log.lines.push(line);
    log.characters += countCharacters(line);
    while (log.lines.length > (log.characters > MAX_CHARACTERS ? MIN_LINES : SEARCHED_LINES))
      log.characters -= countCharacters(log.lines.shift());
  }
}

function countCharacters(line: Line | undefined): number {
  return line?.note.kind === 'said' ? line.note.text.length : 0;
}
