import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isSystemError, unlessSystemError } from '../../../base/os/system-error.ts';

const POLL_MS = 100;
const POLLS_BEFORE_NOTICE = 10;

/** Returns whether the group has a process. Signal 0 only asks for that; see kill(2). */
export function signalGroup(group: number | undefined, signal: NodeJS.Signals | 0): boolean {
  try {
    return group !== undefined && process.kill(-group, signal);
  } catch (error) {
    if (!isSystemError(error) || (error.code !== 'ESRCH' && error.code !== 'EPERM')) throw error;
    // Its processes belong to another user, as after sudo.
    return error.code === 'EPERM';
  }
}

/** Resolves when no process of the group runs any more. Calls `onSlow` once if that takes a while. */
export async function waitForGroup(group: number | undefined, onSlow: () => void): Promise<void> {
  // Twice in a row, since a process can fork and exit while /proc is read.
  for (let [poll, deadCount] = [0, 0]; signalGroup(group, 0); poll += 1) {
    deadCount = hasOnlyZombies(group) ? deadCount + 1 : 0;
    if (deadCount === 2) return;
    if (poll === POLLS_BEFORE_NOTICE) onSlow();
    await sleep(POLL_MS);
  }
}

/** In a container without an init process, nobody reaps orphans, and they stay in their group. */
function hasOnlyZombies(group: number | undefined): boolean {
  if (process.platform !== 'linux') return false;
  const members = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(readStatFields)
    .filter(([, , processGroup]) => Number(processGroup) === group);
  return members.length > 0 && members.every(([state]) => state === 'Z');
}

/** Returns the fields after the command's name, see proc(5); none if the process is gone. */
function readStatFields(pid: string): readonly string[] {
  const stat = unlessSystemError(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  return stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? [];
}
