import { createHash } from 'node:crypto';
import { readFileSync, statfsSync } from 'node:fs';
import { hostname } from 'node:os';
import { attempt } from '../../../base/lib/attempt.ts';
import { getErrorCode } from '../error-details.ts';

/** The facts about the host that folder locking depends on. Tests substitute their own. */
export interface Machine {
  /** Identifies the running kernel. It is the same in all containers on a machine, and changes on reboot. */
  readonly kernelId: string;
  /** Whether processes on other machines may use the folder. */
  readonly isFolderShared: (folder: string) => boolean;
  /** A lock that has not been renewed for this long is stale. */
  readonly leaseMs: number;
}

/** The `statfs` types of file systems that only one machine can mount. Sources: `linux/magic.h`, and ZFS. */
const LOCAL_FILE_SYSTEMS = [
  0xef53, // ext2, ext3, ext4
  0x58465342, // XFS
  0x9123683e, // Btrfs
  0xf2f52010, // F2FS
  0x2fc12fc1, // ZFS
  0xca451a4e, // bcachefs
  0x01021994, // tmpfs
  0x794c7630, // overlayfs
];

/** A kernel ID is short, because it becomes part of a socket path, whose length is limited. */
const KERNEL_ID_LENGTH = 8;

export const THIS_MACHINE: Machine = {
  // This must be unique, or two machines would ignore each other's locks. It need not be stable: after a
  // change, an old lock just takes one lease to expire.
  kernelId: (readIfExists('/proc/sys/kernel/random/boot_id') ?? hashHostName()).slice(0, KERNEL_ID_LENGTH),
  // Other systems number their file system types differently, so treat every folder as shared there.
  isFolderShared: (folder) =>
    process.platform !== 'linux' || !LOCAL_FILE_SYSTEMS.includes(statfsSync(folder).type),
  leaseMs: 10_000,
};

/** `starttime` is field 22 of `/proc/<pid>/stat`, and has this index among those after field 3, the state. */
const START_TIME_INDEX = 18;
const UNKNOWN_START_TIME = '-';
/** No lock has this start time, so the lock of a zombie counts as stale. */
const ZOMBIE_START_TIME = 'never';

function hashHostName(): string {
  return createHash('sha256').update(hostname()).digest('hex');
}

/** Whether the process is running. `startTime` guards against PID reuse; a truncated lock file has none. */
export function isProcessRunning(pid: number, startTime: string | undefined): boolean {
  try {
    // Signal 0 only checks that the process exists. EPERM means that it does, but belongs to another user.
    process.kill(pid, 0);
  } catch (error) {
    if (getErrorCode(error) !== 'EPERM') return false;
  }
  return startTime === readStartTime(pid);
}

/** Returns a process's start time, as text for the lock file. Source: proc_pid_stat(5). */
export function readStartTime(pid: number): string {
  const stat = readIfExists(`/proc/${pid}/stat`);
  if (stat === undefined) return UNKNOWN_START_TIME;
  // The command name is in parentheses and may contain any character. The state field follows it.
  const [state, ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return state === 'Z' ? ZOMBIE_START_TIME : (fields[START_TIME_INDEX] ?? UNKNOWN_START_TIME);
}

function readIfExists(path: string): string | undefined {
  return attempt(() => readFileSync(path, 'latin1').trim());
}
