import { must } from '../lib/assert.ts';
import type { DiskAtRestart } from '../scenario/faults/hosts/host-controls.ts';
import type { AnyLogEntry } from '../trace/custom-protocol.ts';
import type { Recovery } from './disk/disk-content.ts';
import type { Host } from './host.ts';
import { nextNodeId } from './identity.ts';

/** `diskLabel` of an empty disk. Other disks are labelled with the number of the node whose log they hold. */
const NEW_DISK = 0;

/**
 * Applies what happened to the disk of a host that is down, and reads it for the next boot. If the disk is new or has
 * the log of another host's node, it is erased, and the host starts as a new node.
 * @param unreadable what is still known of an unreadable entry of a snapshot
 */
export function readDisk(
  host: Host,
  disk: DiskAtRestart,
  hosts: readonly Host[],
  now: number,
  unreadable?: (entry: AnyLogEntry) => AnyLogEntry,
): Recovery {
  if (disk.kind === 'lost') host.diskLabel = NEW_DISK;
  if (disk.kind === 'swapped') swapDisks(host, must(hosts[disk.with - 1], `host ${disk.with}`));
  host.copyOf = undefined;
  if (disk.kind === 'copied') useCopy(host, must(hosts[disk.of - 1], `host ${disk.of}`), now - disk.ticks);
  if (disk.kind === 'older') host.disk.restoreCopy(disk.ticks);
  if (host.diskLabel !== host.nodeId) {
    host.disk.wipe();
    host.nodeId = nextNodeId(host.nodeId, hosts.length);
    host.diskLabel = host.nodeId;
    host.incarnation = 0;
  }
  return host.disk.recover(unreadable);
}

/** Boots from a copy of another host's disk. Does nothing if that host has never started or runs from a copy itself. */
function useCopy(host: Host, other: Host, tick: number): void {
  if (other === host || other.state === 'waiting' || other.copyOf !== undefined) return;
  host.disk.useCopyOf(other.disk, tick);
  host.copyOf = other.nodeId;
}

/** Swaps the disks of two hosts. A host that is running keeps its disk, and the booting host gets an empty one. */
function swapDisks(host: Host, other: Host): void {
  if (other === host) return;
  if (other.state !== 'crashed') {
    host.diskLabel = NEW_DISK;
    return;
  }
  const label = host.diskLabel;
  host.disk.swapWith(other.disk);
  host.diskLabel = other.diskLabel;
  other.diskLabel = label;
}
