import { must } from '../../lib/assert.ts';
import type { FieldSchemas } from '../file/schema-builders.ts';
import { clock } from './hosts/clock.ts';
import { crash } from './hosts/crash.ts';
import { disk } from './hosts/disk.ts';
import { dismiss } from './hosts/dismiss.ts';
import type { HostFault } from './hosts/host-fault.ts';
import { leave } from './hosts/leave.ts';
import { pause, resume } from './hosts/pause.ts';
import { restart } from './hosts/restart.ts';
import { signal } from './hosts/signal.ts';
import { slow } from './hosts/slow.ts';

/** All faults of hosts, by their name in a file. */
export const HOST_FAULTS = { crash, restart, pause, resume, slow, clock, disk, signal, leave, dismiss };

/** An act on some hosts, without its time and the hosts. */
export type HostAction = ReturnType<(typeof HOST_FAULTS)[keyof typeof HOST_FAULTS]['action']>;

const FAULTS = new Map<string, unknown>(Object.values(HOST_FAULTS).map((fault) => [fault.kind, fault]));

/** The definition of the fault to which an act belongs. */
export function getHostFault({ kind }: Pick<HostAction, 'kind'>) {
  // The compiler cannot know that the act belongs to the fault of the same kind.
  return must(FAULTS.get(kind), 'fault', kind) as HostFault<FieldSchemas, HostAction, HostAction>;
}
