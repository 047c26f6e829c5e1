/**
 * What the processes of services do with their sockets, loopback included. These events are not part of the
 * trace or its digest, and exist only in a run that has an observer.
 */

import type { Breakpoint } from './breakpoint.ts';
import type { PointCall, PowerLoss } from './crash-form.ts';
import type { DiskObserver } from './disk-event.ts';
import type { FileWatch } from './file-watch.ts';

export type SocketEvent = { readonly tick: number; readonly host: number } & (
  | ({ readonly connection: string; readonly side: 'client' | 'server' } & ConnectionEvent)
  /** The host's service has ended, in whichever way but a power failure. */
  | { readonly kind: 'exit' }
);

export type ConnectionEvent =
  | { readonly kind: 'connect'; readonly server: number; readonly port: number }
  | { readonly kind: 'accept' | 'close' | 'reset' }
  /** `bytes` has one Latin-1 character per byte. */
  | { readonly kind: 'write'; readonly bytes: string }
  | { readonly kind: 'read'; readonly byteCount: number }
  /** The process is told that the connection has failed. */
  | { readonly kind: 'error'; readonly code: string }
  | OriginEvent;

export type OriginEvent =
  /** The next write comes from this place. */
  | { readonly kind: 'writing'; readonly origin: Origin }
  /** The latest read has settled a promise that was made at this place. `age` is lower for older promises. */
  | { readonly kind: 'settled'; readonly origin: Origin; readonly age: number };

/** On whose behalf a program does something. */
export interface Origin {
  /** The HTTP request that is being served: its connection, and its position there from 0. */
  readonly request?: { readonly connection: string; readonly index: number } | undefined;
  /** The innermost frame in the application's own code, such as `src/wallet.ts:13`. */
  readonly source?: string | undefined;
  /** The next frames of the application on the stack, from the inside out. */
  readonly callers?: readonly string[] | undefined;
}

/** A process of a `command`. The IDs count within its host. */
export interface ListeningProcess {
  readonly id: number;
  readonly parent: number;
  /** The beginning of its command line. */
  readonly command: string;
}

export interface SocketObserver {
  record(event: SocketEvent): void;
  readonly disks?: DiskObserver | undefined;
  readonly breakpoint?: Breakpoint;
  /** A service has passed a crash point after the set-up: just after a change of a file or folder, or just before a sync. */
  onCrashPoint?(host: number, point: PointCall): void;
  /** A service has got a writable shared mapping of a file, also in the set-up. Writes through it have no crash points. */
  onMappedWrite?(host: number, path: string): void;
  onPowerFailure?(host: number, loss: PowerLoss): void;
  readonly onListen?: (host: number, port: number) => void;
  readonly onProcessListen?: (host: number, port: number, process: ListeningProcess) => void;
  /** A program has looked up a name that no host has. */
  readonly onUnknownName?: (name: string) => void;
  /**
   * Whether programs report origins. A `command` must load a script for that, so that its run may
   * differ from one without origins.
   */
  readonly findsOrigins: boolean;
  /** Until this first returns false, the scripts are loaded but idle. Runs share their snapshots up to then. */
  readonly defersOrigins?: () => boolean;
  /** A command asks before each step, and keeps the first watch that it gets. */
  readonly getFileWatch?: (host: number) => FileWatch | undefined;
}

/** A socket event, with the index of the latest event of the trace before it. */
export type PlacedSocketEvent = SocketEvent & {
  readonly eventIndex: number;
  /** Set if the run that finds origins did not have this event. */
  readonly isOriginLost?: true;
};
