/** Writes the core file of a stopped process. Sources: elf(5), core(5), proc_pid_smaps(5) and <sys/procfs.h>. */

import {
  cpSync,
  existsSync,
  ftruncateSync,
  readFileSync,
  readlinkSync,
  readSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { must } from '../../../../base/lib/assert.ts';
import { isWithin } from '../../../../base/os/is-within.ts';
import { openDescriptor } from '../../../../base/os/open-descriptor.ts';
import { unlessSystemError } from '../../../../base/os/system-error.ts';
import type { CoreFile } from '../../kernel/program.ts';

export interface StoppedThread {
  /** The IDs that the program knows for the thread and for its process. */
  readonly id: number;
  readonly process: number;
  readonly realId: number;
  /** A `struct user_regs_struct`. */
  readonly registers: Buffer;
}

interface Mapping {
  readonly start: number;
  readonly size: number;
  /** Such as `r-xp`. */
  readonly rights: string;
  readonly offset: number;
  readonly file: string | undefined;
  /** How many of its first bytes the core holds. A debugger reads the others from the file. */
  readonly savedSize: number;
}

const [ET_CORE, EM_X86_64, EM_AARCH64, PT_LOAD, PT_NOTE] = [4, 62, 183, 1, 4];
const [NT_PRSTATUS, NT_AUXV, NT_FILE] = [1, 6, 0x46494c45];
const [AT_HWCAP, AT_HWCAP2] = [16n, 26n];
/** The bit of AT_HWCAP on arm64. The tracer hides it and all higher ones from a program. */
const POINTER_AUTHENTICATION = 1n << 30n;
const [HEADER_BYTES, SEGMENT_BYTES, PAGE_BYTES] = [64, 56, 4096];
/** Of `pr_pid` and `pr_reg` in `struct elf_prstatus`. */
const [ID_OFFSET, REGISTERS_OFFSET] = [32, 112];
/** A larger mapping, such as the shadow memory of a sanitizer, would take minutes to read. */
const MAX_MAPPING_BYTES = 4 * 2 ** 30;
const CHUNK_BYTES = 1 << 16;

/**
 * @param threads those of one process. A debugger begins with the first.
 * @param hostFolder ends with the run, so the code that lies there is copied beside the core
 */
export function writeCore(threads: readonly StoppedThread[], folder: string, hostFolder: string): CoreFile {
  const { realId, process: id } = must(threads[0], 'a thread');
  const proc = `/proc/${realId}`;
  const mappings = readMappings(proc, hostFolder);
  const code = new Set(mappings.flatMap(({ file, rights }) => (file && rights.includes('x') ? [file] : [])));
  const locate = (file: string): string =>
    isWithin(file, hostFolder) ? resolve(folder, 'code', relative(hostFolder, file)) : file;
  for (const file of code) if (locate(file) !== file) cpSync(file, locate(file));
  const executable = locate(readlinkSync(`${proc}/exe`));
  const notes = Buffer.concat([
    ...threads.map(formatThreadNote),
    formatNote(NT_AUXV, readAuxiliaryVector(proc)),
    formatFileNote(
      mappings.flatMap(({ file, ...rest }) =>
        file && existsSync(locate(file)) ? [{ ...rest, file: locate(file) }] : [],
      ),
    ),
  ]);
  const path = join(folder, `${basename(executable)}.${id}.core`);
  using memory = openDescriptor(`${proc}/mem`, 'r');
  using core = openDescriptor(path, 'wx', 0o600);
  writeSegments(core.fd, memory.fd, notes, mappings);
  const libraries = [...code]
    .map(locate)
    .filter((file) => file !== executable && !/^\/(?:usr|lib\w*)\//.test(file));
  return { path, executable, libraryFolders: [...new Set(libraries.map((file) => dirname(file)))] };
}

/** If it names pointer authentication, gdb needs more registers, and cannot unwind the C library without them. */
function readAuxiliaryVector(proc: string): Buffer {
  const vector = readFileSync(`${proc}/auxv`);
  if (process.arch !== 'arm64') return vector;
  for (let offset = 0; offset < vector.length; offset += 16) {
    const [type, value] = [vector.readBigUInt64LE(offset), vector.readBigUInt64LE(offset + 8)];
    if (type === AT_HWCAP) vector.writeBigUInt64LE(value & (POINTER_AUTHENTICATION - 1n), offset + 8);
    else if (type === AT_HWCAP2) vector.writeBigUInt64LE(0n, offset + 8);
  }
  return vector;
}

function readMappings(proc: string, hostFolder: string): readonly Mapping[] {
  const entries = readFileSync(`${proc}/smaps`, 'utf8').matchAll(
    /^([\da-f]+)-([\da-f]+) (r...) (\w+) \S+ \d+ *(.*)\n((?:[A-Z].*\n)*)/gm,
  );
  return [...entries].flatMap(([, from, to, rights = '', position, name = '', counters = '']) => {
    const [start = 0, end = 0, offset = 0] = [from, to, position].map((digits) => Number(`0x${digits}`));
    const size = end - start;
    if (size > MAX_MAPPING_BYTES || !Number.isSafeInteger(end)) return [];
    const file = name.startsWith('/') && existsSync(name) ? name : undefined;
    const isInFile = file && !isWithin(file, hostFolder) && !/^(?:Anonymous|Swap): +[1-9]/m.test(counters);
    // The first page of a file has the build ID, by which a debugger notices another version.
    const savedSize = isInFile ? (offset === 0 ? PAGE_BYTES : 0) : size;
    return [{ start, size, rights, offset, file, savedSize }];
  });
}

function writeSegments(core: number, memory: number, notes: Buffer, mappings: readonly Mapping[]): void {
  const notesOffset = HEADER_BYTES + (1 + mappings.length) * SEGMENT_BYTES;
  const headers = [
    Buffer.from('\x7fELF\x02\x01\x01'.padEnd(16, '\0')),
    pack(2, [ET_CORE, process.arch === 'arm64' ? EM_AARCH64 : EM_X86_64]),
    pack(4, [1]),
    pack(8, [0, HEADER_BYTES, 0]),
    pack(4, [0]),
    pack(2, [HEADER_BYTES, SEGMENT_BYTES, 1 + mappings.length, 0, 0, 0]),
    pack(4, [PT_NOTE, 0]),
    pack(8, [notesOffset, 0, 0, notes.length, 0, 4]),
  ];
  const [chunk, zeros] = [Buffer.alloc(CHUNK_BYTES), Buffer.alloc(CHUNK_BYTES)];
  let position = roundUp(notesOffset + notes.length, PAGE_BYTES);
  for (const { start, size, rights, savedSize } of mappings) {
    const flags = 4 + (rights.includes('w') ? 2 : 0) + (rights.includes('x') ? 1 : 0);
    headers.push(pack(4, [PT_LOAD, flags]), pack(8, [position, start, 0, savedSize, size, PAGE_BYTES]));
    for (let done = 0; done < savedSize; done += CHUNK_BYTES) {
      // Zeros stay a hole in the core, and so do pages that cannot be read, as those beyond the end of a file.
      const count =
        unlessSystemError(() =>
          readSync(memory, chunk, 0, Math.min(CHUNK_BYTES, savedSize - done), start + done),
        ) ?? 0;
      if (chunk.compare(zeros, 0, count, 0, count) !== 0) writeSync(core, chunk, 0, count, position + done);
    }
    position += savedSize;
  }
  writeFileSync(core, Buffer.concat([...headers, notes]));
  ftruncateSync(core, position);
}

function formatThreadNote({ id, registers }: StoppedThread): Buffer {
  const status = Buffer.concat([Buffer.alloc(REGISTERS_OFFSET), registers, pack(8, [0])]);
  status.writeInt32LE(id, ID_OFFSET);
  return formatNote(NT_PRSTATUS, status);
}

function formatFileNote(mappings: readonly Mapping[]): Buffer {
  const ranges = mappings.flatMap(({ start, size, offset }) => [start, start + size, offset / PAGE_BYTES]);
  const names = mappings.map(({ file }) => Buffer.from(`${file}\0`));
  return formatNote(NT_FILE, Buffer.concat([pack(8, [mappings.length, PAGE_BYTES, ...ranges]), ...names]));
}

function formatNote(type: number, content: Buffer): Buffer {
  const head = Buffer.concat([pack(4, ['CORE\0'.length, content.length, type]), Buffer.from('CORE\0\0\0\0')]);
  return Buffer.concat([head, content], head.length + roundUp(content.length, 4));
}

/** Returns little-endian integers of this width in bytes. */
function pack(width: 2 | 4 | 8, values: readonly number[]): Buffer {
  return Buffer.concat(values.map((value) => Buffer.from(BigUint64Array.of(BigInt(value)).buffer, 0, width)));
}

function roundUp(size: number, unit: number): number {
  return Math.ceil(size / unit) * unit;
}
