import { RealFileInspector } from './file-inspector.ts';
import type { HostFolder } from './host-folder.ts';
import type { Rot } from './own-files.ts';
import { corruptOwnFiles } from './own-files.ts';
import { KILLED, type ProgramEnd } from './program-end.ts';
import { readLastLines } from './program-runner.ts';
import type { ServerCommand } from './server-command.ts';
import type { CommandOptions, ServerFiles, ServerProgram } from './server-program.ts';
import type { HostSnapshots } from './snapshot/host-snapshots.ts';
import { Replay } from './snapshot/replay.ts';
import type { PowerLoss } from './undo-log.ts';

/**
 * The programs and files of one host in one run. Each use of them is a call that `Replay` may answer from a snapshot,
 * so its request names all that the result depends on.
 */
export class ServerHost implements ServerFiles {
  readonly #replay: Replay;
  #startCount = 0;

  constructor(snapshots: HostSnapshots | undefined, onDivergence: (reason: string) => void) {
    this.#replay = new Replay(snapshots, onDivergence);
  }

  /** @param fill must be the same for all hosts that share snapshots */
  resetFiles(fill: (folder: HostFolder) => void): void {
    this.#replay.call({ kind: 'files', details: ['reset'] }, (host) => host.resetFiles(fill));
  }

  corruptFiles({ share, seed }: Rot, spared: readonly string[]): readonly string[] {
    return this.#replay.call({ kind: 'files', details: ['rot', share, seed] }, (host) =>
      corruptOwnFiles(host.folder.path, { share, seed }, spared),
    );
  }

  start(command: ServerCommand, options: CommandOptions): ServerProgram {
    const replay = this.#replay;
    this.#startCount += 1;
    const program = this.#startCount;
    replay.call({ kind: 'process', details: ['start', command.words, options] }, (host) => {
      host.programs.set(program, command.start(host.folder, options));
    });
    let endReason: ProgramEnd | undefined;
    return {
      files: this,
      inspectFiles: () => new RealFileInspector(() => replay.getRealHost(), command.workingFolder),
      workingFolder: command.workingFolder,
      run: (now, inputs) => {
        if (endReason !== undefined) return { records: [], wakeAt: undefined, ended: endReason };
        const step = replay.call({ kind: 'step', program, now, inputs }, (host) =>
          host.run(program, now, inputs),
        );
        endReason = step.ended;
        return step;
      },
      getFolderPath: () => replay.getRealHost().folder.path,
      lastErrorOutput: () =>
        replay.call({ kind: 'files', details: ['errors'] }, (host) => readLastLines(host.folder.errorFile)),
      kill: () => {
        if (endReason === undefined)
          replay.call({ kind: 'process', details: ['kill', program] }, (host) => host.kill(program));
        endReason ??= KILLED;
      },
      saveSnapshot: (point) => replay.save(point),
      endRun: () => {
        endReason ??= KILLED;
        replay.end();
      },
    };
  }

  getFileSize(inode: number): number {
    return this.#replay.call({ kind: 'files', details: ['size', inode] }, (host) => host.getFileSize(inode));
  }

  readFile(inode: number, offset: number, length: number): Buffer {
    return this.#replay.call({ kind: 'files', details: ['read', inode, offset, length] }, (host) =>
      host.readFile(inode, offset, length),
    );
  }

  readPages(inode: number): ReadonlyMap<number, Buffer> | undefined {
    return this.#replay.call({ kind: 'files', details: ['pages', inode] }, (host) => host.readPages(inode));
  }

  losePower(loss: PowerLoss): void {
    this.#replay.call({ kind: 'files', details: ['lose power', loss] }, (host) => host.losePower(loss));
  }
}
