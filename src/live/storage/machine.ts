import { createHash } from 'node:crypto';
import { readFileSync, statfsSync } from 'node:fs';
import { hostname } from 'node:os';

/** The facts about the host that folder locking depends on. Tests substitute their own. */
export interface Machine {
  /** Identifies the running kernel. It is the same in all containers on a machine, and changes on reboot. */
  readonly kernelId: string;
  /** Whether processes on other machines may use the folder. */
  readonly isShared: (folder: string) => boolean;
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

export const THIS_MACHINE: Machine = {
  // This must be unique, or two machines would ignore each other's locks. It need not be stable: after a
  // change, an old lock just takes one lease to expire.
  kernelId: readIfExists('/proc/sys/kernel/random/boot_id')?.slice(0, 8) ?? hashHostName(hostname()),
  // Other systems number their file system types differently, so treat every folder as shared there.
  isShared: (folder) => process.platform !== 'linux' || !LOCAL_FILE_SYSTEMS.includes(statfsSync(folder).type),
  leaseMs: 10_000,
};

/** The index of `starttime` among the fields of `/proc/<pid>/stat` that follow the state. */
const START_TIME_FIELD = 18;

/** Returns a short hash of the host name. It becomes part of a socket path, whose length is limited. */
function hashHostName(host: string): string {
  return createHash('sha256').update(host).digest('hex').slice(0, 8);
}

/** Whether the process with this PID and start time is running. The start time guards against PID reuse. */
export function isRunning(pid: number, startTime: string | undefined): boolean {
  try {
    // Signal 0 only checks that the process exists. EPERM means that it does, but belongs to another user.
    process.kill(pid, 0);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EPERM')) return false;
  }
  return startTime === readStartTime(pid);
}

/**
 * Returns a process's start time (see proc_pid_stat(5)), or `-` if it is not available. For a zombie, returns
 * a value that matches no lock.
 */
export function readStartTime(pid: number): string {
  const stat = readIfExists(`/proc/${pid}/stat`);
  if (stat === undefined) return '-';
  // The command name is in parentheses and may contain any character. The state field follows it.
  const [state, ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return state === 'Z' ? 'never' : (fields[START_TIME_FIELD] ?? '-');
}

function readIfExists(path: string): string | undefined {
  try {
    return readFileSync(path, 'latin1').trim();
  } catch {
    return undefined;
  }
}
