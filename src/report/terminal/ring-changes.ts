import { ranges } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';

type Note = Extract<RareEvent, { kind: 'noted' }>['note'];
type Adopted = Extract<Note, { kind: 'epoch-adopted' }>;

/** Formats each change of the ring when the first node adopts it. The initial ring is not a change. */
export class RingChanges {
  /** Epoch 1 is the initial ring. */
  #newestEpoch = 1;
  #previousText: string | undefined;

  /** @returns undefined if this epoch changes nothing */
  add({ epoch, owners, target }: Adopted): string | undefined {
    if (epoch <= this.#newestEpoch) return undefined;
    this.#newestEpoch = epoch;
    const text =
      target === undefined ? `the ring belongs to ${nameNodes(owners)}` : formatChange(owners, target);
    if (text === this.#previousText) return undefined;
    this.#previousText = text;
    return text;
  }
}

function formatChange(owners: readonly number[], target: readonly number[]): string {
  const leaving = owners.filter((node) => !target.includes(node));
  const joining = target.filter((node) => !owners.includes(node));
  const parts = [
    ...(joining.length === 0 ? [] : [`${nameNodes(joining)} ${isOrAre(joining)} joining the ring`]),
    ...(leaving.length === 0 ? [] : [`${nameNodes(leaving)} ${isOrAre(leaving)} leaving the ring`]),
  ];
  return parts.join(', ');
}

function isOrAre(numbers: readonly number[]): string {
  return numbers.length === 1 ? 'is' : 'are';
}

function nameNodes(numbers: readonly number[]): string {
  return `node${numbers.length === 1 ? '' : 's'} ${ranges(numbers)}`;
}
