import { must } from '../../base/lib/assert.ts';
import type { NodeId } from '../../base/lib/numbers.ts';
import type { DiskAtRestart } from '../acts/host-controls.ts';
import type { AnyLogEntry } from '../trace/kinds.ts';
import type { Recovery } from './disk/disk-content.ts';
import type { Host } from './host.ts';
import { nextNodeId } from './node-ids.ts';

/** The `diskOwnerId` of a blank disk, which no node has. */
const BLANK_DISK = 0 as NodeId;

/**
 * Prepares the disk of a booting host and reads it. Called by `World.start`.
 *
 * First applies `diskAtRestart`, which says whether the disk was lost, swapped or replaced by a copy while
 * the host was down. If the disk is then blank or holds another node's log, it is wiped and the host gets a
 * new node ID. A service keeps the files of another host.
 * @param salvageEntry returns the part of a corrupt snapshot entry that can still be read
 */
export function prepareAndRecoverDisk(
  host: Host,
  diskAtRestart: DiskAtRestart,
  hosts: readonly Host[],
  now: number,
  salvageEntry?: (entry: AnyLogEntry) => AnyLogEntry,
): Recovery {
  host.copyOf = undefined;
  const getHost = (number: number) => must(hosts[number - 1], `host ${number}`);
  switch (diskAtRestart.kind) {
    case 'kept':
      break;
    case 'lost':
      host.diskOwnerId = BLANK_DISK;
      break;
    case 'swapped':
      swapDisks(host, getHost(diskAtRestart.otherHost));
      break;
    case 'copied':
      mountCopyOf(host, getHost(diskAtRestart.sourceHost), now - diskAtRestart.ticks);
      break;
    case 'older':
      host.disk.restoreBackup(diskAtRestart.ticks);
      break;
  }
  if (host.disk.holds === 'files' && host.diskOwnerId !== BLANK_DISK) host.diskOwnerId = host.nodeId;
  if (host.diskOwnerId !== host.nodeId) {
    host.disk.wipe();
    host.nodeId = nextNodeId(host.nodeId, hosts.length);
    host.diskOwnerId = host.nodeId;
    host.incarnation = 0; // The new node has not booted yet.
  }
  return host.disk.recover(salvageEntry);
}

/**
 * Gives `host` a copy of the disk of `sourceHost` as of `tick`. No-op if the source has never started or is
 * itself running from a copy.
 */
function mountCopyOf(host: Host, sourceHost: Host, tick: number): void {
  const hasStarted = sourceHost.state !== 'waiting';
  if (sourceHost === host || !hasStarted || sourceHost.copyOf !== undefined) return;
  host.disk.useCopyOf(sourceHost.disk, tick);
  host.copyOf = sourceHost.nodeId;
}

/** Swaps the disks of two hosts. If `otherHost` is not crashed, it keeps its disk and `host` gets a blank one. */
function swapDisks(host: Host, otherHost: Host): void {
  if (otherHost === host) return;
  if (otherHost.state !== 'crashed') {
    host.diskOwnerId = BLANK_DISK;
    return;
  }
  host.disk.swapWith(otherHost.disk);
  [host.diskOwnerId, otherHost.diskOwnerId] = [otherHost.diskOwnerId, host.diskOwnerId];
}
