/**
 * Reads from the memory of CPython which functions have run. The interpreter marks each code object that it executes, in
 * order to optimize it later. A hook would instead move the program's objects, and so change the order of its sets.
 */
import { readSync } from 'node:fs';
import { attempt } from '../../../../base/lib/attempt.ts';
import { memoize } from '../../../../base/lib/memoize.ts';
import { openDescriptor } from '../../../../base/os/open-descriptor.ts';
import type { CodeUnit } from '../../../../runner/search/pool/code-facts.ts';
import type { OwnSource } from './own-sources.ts';
import type { Mapping } from './process-maps.ts';
import { findDefinition } from './python-source.ts';

/** Offsets in `PyCodeObject` of Include/cpython/code.h, where `co_name` follows `co_filename`. */
export interface PythonLayout {
  readonly firstLine: number;
  readonly fileName: number;
  /** Where the characters of a string begin, if they are ASCII and otherwise; see unicodeobject.h. */
  readonly characters: readonly [number, number];
  /** Returns undefined if the code object cannot show it. */
  readonly hasRun: (read: (offset: number, size: number) => Buffer) => boolean | undefined;
}

/** `co_opcache_flag` counts calls in one byte, and `co_zombieframe` keeps the frame of one that has returned. */
const BEFORE_3_11: PythonLayout = {
  ...{ firstLine: 40, fileName: 104, characters: [48, 72] },
  hasRun: (read) => read(168, 1).some(Boolean) || read(128, 8).some(Boolean),
};
const SINCE_3_12 = { firstLine: 68, fileName: 112, characters: [40, 56] } as const;
const SINCE_3_14: PythonLayout = {
  ...SINCE_3_12,
  hasRun: (read) => read(208 + 2 * read(192, 4).readInt32LE(), 1)[0] !== 128,
};

export const PYTHON_LAYOUTS: Readonly<Record<string, PythonLayout>> = {
  '3.8': BEFORE_3_11,
  '3.9': BEFORE_3_11,
  '3.10': BEFORE_3_11,
  // `co_warmup` counts up from -8.
  '3.11': {
    ...BEFORE_3_11,
    firstLine: 72,
    fileName: 112,
    hasRun: (read) => read(52, 2).readInt16LE() !== -8,
  },
  '3.12': { ...SINCE_3_12, hasRun: (read) => hasUsedCounter(read(192, 2 * read(16, 2).readUInt16LE())) },
  // The instruction RESUME at `_co_firsttraceable` replaces itself.
  '3.13': { ...SINCE_3_12, hasRun: (read) => read(200 + 2 * read(184, 4).readInt32LE(), 1)[0] !== 149 },
  '3.14': SINCE_3_14,
  '3.15': SINCE_3_14,
};

/** The opcodes of 3.12 that are followed by a counter, and those that they turn into (PEP 659). */
const COUNTING = new Set([25, 60, 92, 93, 95, 106, 107, 116, 122, 123, 141, 171]);
const SPECIALIZED = new Set([
  6, 7, 8, 10, 13, 14, 16, 18, 19, 20, 21, 22, 23, 24, 28, 29, 34, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48,
  56, 57, 58, 59, 62, 63, 64, 65, 66, 67, 70, 72, 73, 76, 77, 78, 79, 80, 81, 82, 111, 112, 113, 148, 153,
  159, 160, 161, 166, 167, 168,
]);
const UNUSED_COUNTER = 17;

function hasUsedCounter(code: Buffer): boolean | undefined {
  const opcodes = code.filter((_, at) => at % 2 === 0);
  const isUsed = (opcode: number, index: number): boolean =>
    SPECIALIZED.has(opcode) || (COUNTING.has(opcode) && code.readUInt16LE(2 * index + 2) !== UNUSED_COUNTER);
  return opcodes.some(isUsed) || (opcodes.some((opcode) => COUNTING.has(opcode)) ? false : undefined);
}

const [WORD, GUARD_BYTES, STACK_BYTES, CHUNK_BYTES, HEAD_BYTES] = [8, 4096, 8 << 20, 1 << 18, 128];

interface Interpreter {
  readonly tid: number;
  readonly mappings: readonly Mapping[];
  readonly layout: PythonLayout;
  /** The address of `PyCode_Type`. */
  readonly codeType: number;
}

export function readPythonFunctions(
  interpreter: Interpreter,
  getSource: (path: string) => OwnSource | undefined,
): readonly CodeUnit[] {
  const { tid, layout } = interpreter;
  using memory = openDescriptor(`/proc/${tid}/mem`, 'r');
  const read = (address: number, size: number): Buffer => {
    const bytes = Buffer.allocUnsafe(size);
    return bytes.subarray(0, readSync(memory.fd, bytes, 0, size, address));
  };
  const readString = (address: number): string => {
    const head = read(address, 40);
    const [isAscii, width] = [head.readUInt8(32) & 64, (head.readUInt8(32) >> 2) & 7];
    const bytes = read(address + layout.characters[isAscii ? 0 : 1], head.readUInt16LE(16) * width);
    return bytes.toString(width === 1 ? 'latin1' : 'utf16le');
  };
  // Not all that looks like a code object is one, so any pointer may be invalid.
  const findSource = memoize((address: number) => attempt(() => getSource(readString(address))));
  const units: CodeUnit[] = [];
  for (const [address, head] of findCodeObjects(memory.fd, interpreter)) {
    const source = findSource(head.readUIntLE(layout.fileName, 6));
    if (source === undefined) continue;
    const name = attempt(() => readString(head.readUIntLE(layout.fileName + WORD, 6)));
    const definition = findDefinition(source, head.readInt32LE(layout.firstLine), name);
    const hasRun = attempt(() => layout.hasRun((offset, size) => read(address + offset, size)));
    if (definition !== undefined && hasRun !== undefined) units.push({ ...definition, hasRun });
  }
  return units;
}

/** Yields the address and the first bytes of each object on the heap, which begins with a reference count and a type. */
function* findCodeObjects(memory: number, { mappings, codeType }: Interpreter): Generator<[number, Buffer]> {
  const words = new Uint32Array((CHUNK_BYTES + HEAD_BYTES) / 4);
  const chunk = Buffer.from(words.buffer);
  const [low, high] = [codeType >>> 0, Math.floor(codeType / 2 ** 32)];
  for (const [index, { start, end, rights, path }] of mappings.entries()) {
    if (rights !== 'rw-p' || !/^($|\[heap|\[anon)/.test(path)) continue;
    const below = mappings[index - 1];
    const hasStack =
      below?.rights === '---p' && below.start === start - GUARD_BYTES && end - start >= STACK_BYTES;
    for (let from = start + (hasStack ? STACK_BYTES : 0); from < end; from += CHUNK_BYTES) {
      const size = readSync(memory, chunk, 0, Math.min(chunk.length, end - from), from);
      for (let at = 0; 4 * at + HEAD_BYTES <= size; at += 4)
        if (words[at + 2] === low && words[at + 3] === high && words[at] !== 0 && words[at + 1] === 0)
          yield [from + 4 * at, chunk.subarray(4 * at, 4 * at + HEAD_BYTES)];
    }
  }
}
