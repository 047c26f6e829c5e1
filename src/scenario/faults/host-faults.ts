import { must } from '../../base/lib/assert.ts';
import type { HostAction } from '../../sim/acts/host-action.ts';
import type { FieldSchemas } from '../fields/schema-builders.ts';
import { action } from './hosts/action.ts';
import { preempt, withhold } from './hosts/busy.ts';
import { clock } from './hosts/clock.ts';
import { crash } from './hosts/crash.ts';
import { disk } from './hosts/disk.ts';
import { dismiss } from './hosts/dismiss.ts';
import type { HostFault } from './hosts/host-fault.ts';
import { kill } from './hosts/kill.ts';
import { leave } from './hosts/leave.ts';
import { pause, resume } from './hosts/pause.ts';
import { restart } from './hosts/restart.ts';
import { signal } from './hosts/signal.ts';
import { slow } from './hosts/slow.ts';

/** The registry of faults that affect hosts rather than network links, keyed by their name in a scenario file. */
export const HOST_FAULTS = {
  crash,
  restart,
  pause,
  resume,
  slow,
  clock,
  disk,
  signal,
  kill,
  leave,
  dismiss,
  action,
  preempt,
  withhold,
};

/** Its keys are typed, so the look-up below does not compile while a kind of action lacks its definition. */
const FAULTS_BY_KIND = new Map(Object.values(HOST_FAULTS).map((fault) => [fault.kind, fault as unknown]));

/** Returns the definition of the fault that handles actions of this kind. */
export function getHostFault({ kind }: Pick<HostAction, 'kind'>) {
  // TypeScript cannot correlate `kind` with the matching definition, hence the cast.
  return must(FAULTS_BY_KIND.get(kind), 'fault', kind) as HostFault<FieldSchemas, HostAction['kind']>;
}
