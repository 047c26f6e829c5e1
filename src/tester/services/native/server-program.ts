import type { FileInspector } from '../kernel/disk/disk-reporter.ts';
import type { SnapshotPoint } from '../kernel/program.ts';
import type { HostIdentity } from './host-folder.ts';
import type { Rot } from './own-files.ts';
import type { ProgramEnd } from './program-end.ts';
import type { FileChange, PowerLoss } from './undo-log.ts';

export const NANOSECONDS_PER_TICK = 1_000_000;

/** A socket event or a piece of output, exchanged with an external program. It mirrors the pipe's format. */
export interface NetworkRecord<Kind extends string> {
  readonly kind: Kind;
  /** The ID of the connection or, for a datagram, the local port. */
  readonly connection: number;
  /** A port, errno, byte count or flag, depending on `kind`. */
  readonly number: number;
  readonly bytes: Uint8Array;
}

/**
 * Sent to the program.
 *
 * | kind | meaning | `number` | `bytes` |
 * | --- | --- | --- | --- |
 * | `input` | bytes for standard input | | the data |
 * | `accept` | a client has connected | the server's port | the client and the local address, as a line `10.0.0.2 32768 10.0.0.1` |
 * | `open` | a `connect` has succeeded | the local port | |
 * | `data`, `end` | the peer has written, or stopped writing | | the data |
 * | `reset` | the connection has failed | an errno(3) | |
 * | `sent` | the network has taken written data | its byte count | |
 * | `check-unread` | asks for `unread`, if the program has not read all of the connection's input | | |
 * | `datagram` | a datagram has arrived | the sender's port | a line with its address, and the data |
 * | `unreachable` | nobody listens where a datagram went | that port | a line with that address |
 * | `signal` | a signal for the first process | its number | |
 * | `clock` | the time of day has been changed | how many ms it is ahead | |
 * | `seed` | the set-up has ended | the new seed of its random numbers | |
 * | `synced` | the sync of the thread `connection` has ended | 0, or an errno | |
 * | `disk-full` | the disk is full, or no longer | 1 if it is full | |
 * | `track-origins` | its hooks are to report from now on | | |
 * | `watch-files` | its calls on files are to be reported | 1 to hold their threads | patterns, each ended by NUL |
 * | `slow-hand-offs` | its thread pools and child processes are to be slow for a while | | |
 * | `preempt` | its threads are to stall | | `Preemption.text`, or nothing for the end |
 * | `ask-at-points`, `halt` | see `crash-points.ts` | | |
 * | `dump-threads` | the JVM of the stalled thread `connection` is to print its stacks | | |
 * | `step-calls`, `pause`, `report-stacks` | see `tracer/stepping.c` | | |
 * | `keep-holding`, `release` | the thread `connection` is held for longer, or may go on | | |
 */
export type ProgramInput = NetworkRecord<
  | 'input'
  | 'accept'
  | 'open'
  | 'data'
  | 'end'
  | 'reset'
  | 'sent'
  | 'check-unread'
  | 'datagram'
  | 'unreachable'
  | 'signal'
  | 'clock'
  | 'seed'
  | 'synced'
  | 'disk-full'
  | 'track-origins'
  | 'watch-files'
  | 'slow-hand-offs'
  | 'preempt'
  | 'ask-at-points'
  | 'halt'
  | 'dump-threads'
  | 'keep-holding'
  | 'release'
  | 'step-calls'
  | 'pause'
  | 'report-stacks'
>;
/** The kinds of records that are about the program itself, and not about its sockets. */
export type LogKind =
  | 'output'
  | 'assertions'
  | 'origin'
  | 'refused'
  | 'not-simulated'
  | 'fallback'
  | 'early-reader'
  | 'spin'
  | 'hang';
/**
 * Sent by the program.
 *
 * | kind | meaning | `number` | `bytes` |
 * | --- | --- | --- | --- |
 * | `listen`, `unlisten` | a server starts or stops | the port | its address as text; for `listen` also the backlog, as in `0.0.0.0 511` |
 * | `accepted` | a connection has left the backlog | | |
 * | `no-space` | the full disk has refused all or part of a write | | |
 * | `unread` | the reply to `check-unread` | | |
 * | `connect` | open a connection | the port | the address as text |
 * | `data` | a write to a socket | | the data |
 * | `output` | a write to standard output or error | its descriptor, 1 or 2 | the data |
 * | `assertions` | a write to the file for assertions | | the data |
 * | `origin` | a report of Node's hook | | JSON |
 * | `stack` | where the next write to a socket comes from | | lines like `/srv/app.py:7`, from the inside out |
 * | `file` | the thread `connection` has made a watched call | its result | see `file-calls.ts` |
 * | `file-stack`, `file-origin` | like `stack` for that thread, and like `origin` for the process `connection` | | |
 * | `refused`, `not-simulated` | a system call has failed, as it may on Linux, or as it would not | an errno(3) | its name |
 * | `fallback` | a file call has failed, as it does on some file systems, but not on ext4 | an errno(3) | its name |
 * | `early-reader` | see `tracer/fs/lazy_files.c` | | the path |
 * | `thread`, `pause` | see `tracer/stepping.c` | | |
 * | `spin`, `hang` | a thread waits in a busy loop, or has used up the real time | | the thread and its place |
 * | `preempted`, `preempted-at-file` | the thread `connection` stalls | for how many ms | the place |
 * | `end`, `reset` | stop writing, or abort | for `end`, 1 to stop reading too | |
 * | `full` | the receive buffer is full, or no longer | 1 if it is full | |
 * | `change` | a file or name is changed | | see `undo-log.ts` |
 * | `sync` | the thread `connection` waits for a sync | the inode, or 0 for all | see `undo-log.ts` |
 * | `map` | the thread `connection` has a new writable shared mapping, and waits for `synced` | the inode | |
 * | `point` | see `crash-points.ts` | | |
 * | `read-only` | a change outside of the host's folders was refused | | the path |
 * | `timeouts` | how to find a dead peer | TCP_USER_TIMEOUT | keep-alive's idle time (0 for off), interval and probes, as in `60 10 3` |
 * | `bind`, `unbind` | a UDP port is used, or no longer | the port | for `bind`, its address as text |
 * | `datagram` | send a datagram | the receiver's port | a line with its address, and the data |
 * | `warning` | something is not as on Linux | | a sentence that lacks the host's name as its subject |
 */
export type ProgramOutput = NetworkRecord<
  | 'listen'
  | 'unlisten'
  | 'accepted'
  | 'unread'
  | 'no-space'
  | 'connect'
  | 'data'
  | 'end'
  | 'reset'
  | 'full'
  | 'timeouts'
  | 'bind'
  | 'unbind'
  | 'datagram'
  | 'warning'
  | 'change'
  | 'sync'
  | 'map'
  | 'point'
  | 'read-only'
  | 'stack'
  | 'file'
  | 'file-stack'
  | 'file-origin'
  | 'preempted'
  | 'preempted-at-file'
  | 'thread'
  | 'pause'
  | LogKind
>;

/** A record of a server. The inodes in it are those of `inode-ids.ts`. */
export interface ServerOutput extends ProgramOutput {
  /** What a `change` record says. */
  readonly change?: FileChange;
}

export interface ServerStep {
  readonly records: readonly ServerOutput[];
  /** When the program must run next, in nanoseconds; undefined if it waits only for input. */
  readonly wakeAt: number | undefined;
  /** Undefined while the program is alive. */
  readonly ended?: ProgramEnd;
}

/** The files of a host that its programs have changed or mapped, by their inodes. */
export interface ServerFiles {
  getFileSize(inode: number): number;
  /** Returns fewer bytes at the end of the file. They must not be changed. */
  readFile(inode: number, offset: number, length: number): Buffer;
  /** Returns the pages that are not all zeros, by offset, or undefined if they exceed `MAX_MAPPED_BYTES`. */
  readPages(inode: number): ReadonlyMap<number, Buffer> | undefined;
  losePower(loss: PowerLoss): void;
}

/**
 * An external program with simulated sockets and virtual time, which executes only during calls to `run`.
 * Implemented in `server-runner.ts`.
 */
export interface ServerProgram {
  readonly files: ServerFiles;
  /** For an observer. Unlike `files`, it leaves no mark in the log of a snapshot. */
  inspectFiles(): FileInspector<FileChange> & Pick<ServerFiles, 'readPages'>;
  /** Where it starts, as it sees that folder. */
  readonly workingFolder: string;
  /**
   * Runs the program until it waits for input or for a later time.
   * @param now virtual time in nanoseconds; never decreases
   */
  run(now: number, records: readonly ProgramInput[]): ServerStep;
  /** Returns the real folder of the host, for reading only. It holds this run's files until the next step. */
  getFolderPath(): string;
  /** Returns the last lines of standard error, or an empty string. */
  lastErrorOutput(): string;
  /** Kills the program and all processes that it has started. */
  kill(): void;
  /** Saves the program's host, so that later runs can start from here. It changes nothing in this run. */
  saveSnapshot(point: SnapshotPoint): void;
  /** Kills all programs of the host, and removes its files unless a snapshot needs them. */
  endRun(): void;
}

export interface CommandOptions extends HostIdentity {
  /** The address of the host, such as `10.0.0.1`. */
  readonly address: string;
  readonly environment: Readonly<Record<string, string>>;
  /** The 32-bit seed for the program's random numbers. */
  readonly seed: number;
  /** Where standard error goes, if not to the file of the host. */
  readonly errorFile?: string;
  readonly hasTerminal?: boolean;
  /** A lower limit for the output of one step. */
  readonly outputBytes?: number;
}

export interface ServerOptions extends CommandOptions {
  /** Identifies the host within its simulation. The same object is passed on every restart. */
  readonly hostKey: object;
  /** Whether to keep the files that the program wrote before its host restarted. */
  readonly keepsFiles: boolean;
  /** Corrupts those files first. */
  readonly rot?: Rot & { readonly report: (places: readonly string[]) => void };
  /** Whether other runs may begin as this one does, so that snapshots are of use. */
  readonly hasSharedSetUp: boolean;
  /** Called if the run cannot go on as it has begun, since the program did not repeat what it was recorded to do. */
  readonly onDivergence: (reason: string) => void;
}

export type StartServer = (options: ServerOptions) => ServerProgram;

/** The kernel keeps bytes in strings, one in each character. */
export function toText(bytes: Uint8Array): string {
  return (Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes)).toString('latin1');
}
