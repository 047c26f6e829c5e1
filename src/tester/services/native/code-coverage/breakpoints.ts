/** The breakpoints of one file of code, which all processes that map it share. */

import { type CodeUnit, recordUnit } from '../../../../runner/search/pool/code-facts.ts';
import type { CodeSection } from './binutils.ts';

/** Must match `native/tracer/coverage.c`, like the format of patches. */
const BREAKPOINT = 0xd6;
const [PATCH_BYTES, ADDRESS_BYTES] = [8, 6];

interface Place {
  readonly offset: number;
  readonly original: number;
  /** A place without units gets its breakpoint in every process. */
  readonly units: readonly CodeUnit[];
}

/** The methods return patches for the tracer. Their `base` is the address that offset 0 of the file has in the process. */
export class Breakpoints {
  readonly #places = new Map<number, Place>();
  readonly #placesByUnit = new Map<CodeUnit, Place[]>();

  constructor(content: Buffer, text: CodeSection, table: ReadonlyMap<number, readonly CodeUnit[]>) {
    for (const [address, units] of [...table].sort(([a], [b]) => a - b)) {
      const offset = address - text.address + text.offset;
      const place = { offset, original: content.readUInt8(offset), units };
      this.#places.set(offset, place);
      for (const unit of units)
        if (!this.#placesByUnit.get(unit)?.push(place)) this.#placesByUnit.set(unit, [place]);
    }
  }

  has(offset: number): boolean {
    return this.#places.has(offset);
  }

  plant(base: number): Buffer {
    return formatPatches(
      base,
      [...this.#places.values()].filter((place) => !isReached(place)),
      BREAKPOINT,
    );
  }

  removeReached(base: number): Buffer {
    return formatPatches(base, [...this.#places.values()].filter(isReached));
  }

  /** Also removes the other breakpoints of the line, and those of its function that another host has reached. */
  recordHit(base: number, offset: number): Buffer {
    const place = this.#places.get(offset);
    if (place === undefined) return Buffer.alloc(0);
    const isNews = !isReached(place);
    for (const unit of place.units) recordUnit({ ...unit, hasRun: true });
    const related = place.units.filter(({ name }) => name === undefined || !isNews);
    return formatPatches(base, [
      place,
      ...related.flatMap((unit) => this.#placesByUnit.get(unit) ?? []).filter(isReached),
    ]);
  }
}

function isReached({ units }: Place): boolean {
  return units.length > 0 && units.every(({ hasRun }) => hasRun);
}

function formatPatches(base: number, places: readonly Place[], byte?: number): Buffer {
  const patches = Buffer.alloc(places.length * PATCH_BYTES);
  for (const [index, { offset, original }] of places.entries()) {
    patches.writeUIntLE(base + offset, index * PATCH_BYTES, ADDRESS_BYTES);
    patches[(index + 1) * PATCH_BYTES - 1] = byte ?? original;
  }
  return patches;
}
