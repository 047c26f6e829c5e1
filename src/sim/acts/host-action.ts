/** What the faults of hosts do, in the simulator and in a real cluster. `scenario/faults/hosts` has their syntax. */
import type { DiskState } from '../trace/crash-form.ts';
import type {
  ClockFault,
  DiskAtRestart,
  DiskFault,
  HostControls,
  Preempt,
  SignalName,
  Withhold,
} from './host-controls.ts';

/** What happens to a host, without the tick and the choice of hosts. */
export type HostAction =
  | { readonly kind: 'crash'; readonly unsynced?: DiskState; readonly isForever?: true }
  | { readonly kind: 'restart'; readonly disk: DiskAtRestart }
  | { readonly kind: 'pause' }
  | { readonly kind: 'resume' }
  | { readonly kind: 'slow'; readonly byTicks: number }
  | { readonly kind: 'set-clock'; readonly clock: ClockFault }
  | { readonly kind: 'set-disk'; readonly disk: DiskFault }
  | { readonly kind: 'signal'; readonly name: SignalName }
  | { readonly kind: 'kill' }
  | { readonly kind: 'leave' }
  /** `lost` declares the host permanently lost, along with any records that only it stored. */
  | { readonly kind: 'dismiss'; readonly lost?: true }
  | { readonly kind: 'action'; readonly name: string }
  | Preempt
  | Withhold;

export type ActionOf<Kind extends HostAction['kind']> = Extract<HostAction, { readonly kind: Kind }>;

export function applyHostAction<Host, Result>(
  controls: HostControls<Host, Result>,
  host: Host,
  action: HostAction,
): Result {
  switch (action.kind) {
    case 'crash':
      return controls.crash(host, action.unsynced, action.isForever);
    case 'restart':
      return controls.restart(host, action.disk);
    case 'pause':
    case 'resume':
    case 'kill':
    case 'leave':
      return controls[action.kind](host);
    case 'slow':
      return controls.slow(host, action.byTicks);
    case 'set-clock':
      return controls.setClock(host, action.clock);
    case 'set-disk':
      return controls.setDisk(host, action.disk);
    case 'signal':
      return controls.signal(host, action.name);
    case 'dismiss':
      return controls.dismiss(host, action.lost === true);
    case 'action':
      return controls.operate(host, action.name);
    case 'preempt':
    case 'withhold':
      return controls.delay(host, action);
  }
}

/** The action that ends each kind of fault. Undefined if the action does not last. */
export const END_ACTIONS: Readonly<Record<HostAction['kind'], HostAction | undefined>> = {
  crash: { kind: 'restart', disk: { kind: 'kept' } },
  kill: { kind: 'restart', disk: { kind: 'kept' } },
  pause: { kind: 'resume' },
  slow: { kind: 'slow', byTicks: 0 },
  'set-clock': { kind: 'set-clock', clock: { kind: 'sound' } },
  'set-disk': { kind: 'set-disk', disk: { kind: 'sound' } },
  preempt: { kind: 'preempt', ticks: 0 },
  withhold: { kind: 'withhold', ticks: 0 },
  restart: undefined,
  resume: undefined,
  signal: undefined,
  leave: undefined,
  dismiss: undefined,
  action: undefined,
};

/** The actions that also apply to a host that has crashed. */
export const ACTIONS_ON_DOWN_HOSTS: readonly HostAction['kind'][] = ['restart', 'dismiss', 'action'];
