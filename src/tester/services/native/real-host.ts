import { readSync, statSync } from 'node:fs';
import { must } from '../../../base/lib/assert.ts';
import { openDescriptor } from '../../../base/os/open-descriptor.ts';
import { BLOCK_BYTES, roundUpToBlock } from '../kernel/disk/change.ts';
import type { HostFolder } from './host-folder.ts';
import { InodeIds } from './inode-ids.ts';
import { EMPTY_PAGE, MAX_MAPPED_BYTES } from './mapped-file.ts';
import type { ProgramInput, ProgramOutput, ServerFiles, ServerOutput, ServerStep } from './server-program.ts';
import { listExtents } from './start-tracer.ts';
import type { TracedProgram } from './traced-program.ts';
import { applyLoss, getKeptPath, type PowerLoss, parseChange } from './undo-log.ts';

const CHUNK_BYTES = 256 * BLOCK_BYTES;

/** What a host with commands has on the real machine during one run: a folder, and the programs that are alive in it. */
export class RealHost implements ServerFiles {
  readonly folder: HostFolder;
  /** By the number of their start on this host. */
  readonly programs = new Map<number, TracedProgram>();
  #ids: InodeIds;

  constructor(folder: HostFolder, ids = new InodeIds()) {
    this.folder = folder;
    this.#ids = ids;
  }

  get inodeIds(): InodeIds {
    return this.#ids;
  }

  resetFiles(fill: (folder: HostFolder) => void): void {
    fill(this.folder);
    this.#ids = new InodeIds();
  }

  run(program: number, now: number, inputs: readonly ProgramInput[]): ServerStep {
    const step = must(this.programs.get(program), 'program', program).run(now, inputs);
    if (step.ended !== undefined) this.programs.delete(program);
    if (!step.records.some(namesInode)) return step;
    return { ...step, records: step.records.map((record) => this.#translate(record)) };
  }

  kill(program: number): void {
    this.programs.get(program)?.kill();
    this.programs.delete(program);
  }

  getFileSize(inode: number): number {
    return statSync(getKeptPath(this.folder.path, this.#ids, inode)).size;
  }

  readFile(inode: number, offset: number, length: number): Buffer {
    const buffer = Buffer.allocUnsafe(length);
    using file = openDescriptor(getKeptPath(this.folder.path, this.#ids, inode), 'r');
    return buffer.subarray(0, readSync(file.fd, buffer, 0, length, offset));
  }

  readPages(inode: number, maxOffset = Infinity): ReadonlyMap<number, Buffer> | undefined {
    const pages = new Map<number, Buffer>();
    for (const [start, end] of listExtents(getKeptPath(this.folder.path, this.#ids, inode)))
      for (
        let offset = start - (start % BLOCK_BYTES);
        offset < Math.min(end, maxOffset);
        offset += CHUNK_BYTES
      ) {
        const chunk = this.readFile(inode, offset, Math.min(CHUNK_BYTES, roundUpToBlock(end) - offset));
        for (let at = 0; at < chunk.length; at += BLOCK_BYTES) {
          const page = chunk.subarray(at, at + BLOCK_BYTES);
          // Which zeros are holes depends on the real file system, and on snapshots.
          if (page.compare(EMPTY_PAGE, 0, page.length) !== 0) pages.set(offset + at, page);
        }
        if (pages.size * BLOCK_BYTES > MAX_MAPPED_BYTES) return undefined;
      }
    return pages;
  }

  losePower(loss: PowerLoss): void {
    applyLoss(this.folder.path, this.#ids, loss);
    this.folder.clearMemory();
    this.#ids = new InodeIds();
  }

  #translate(record: ProgramOutput): ServerOutput {
    const { kind, connection, number, bytes } = record;
    if (kind === 'change') return { kind, connection, number, bytes, change: parseChange(bytes, this.#ids) };
    return namesInode(record) ? { kind, connection, number: this.#ids.get(number), bytes } : record;
  }
}

function namesInode({ kind, number }: ProgramOutput): boolean {
  return kind === 'change' || kind === 'map' || ((kind === 'sync' || kind === 'no-space') && number !== 0);
}
