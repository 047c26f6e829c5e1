import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { getHostFault, HOST_FAULTS } from '../../scenario/faults/host-faults.ts';

/** A host fault in a node's context menu. Selecting it reruns the testcase with the fault added. */
interface HostButton {
  /** The kind of scenario action, such as `crash` or `restart`. */
  readonly kind: string;
  readonly label: string;
  /** The verb for the fork's name, such as `crashes`. */
  readonly effect: string;
  /** Creates the scenario entry that applies the fault to `host` at tick `at`. */
  readonly createChange: (at: number, host: string) => ScenarioChange;
}

/** The menu entries of all host faults, collected from the fault definitions. */
export const HOST_BUTTONS: readonly HostButton[] = Object.values(HOST_FAULTS).flatMap((fault) => {
  const { playerButtons = [], formatEntry } = getHostFault(fault);
  return playerButtons.map(({ label, effect, action }) => ({
    kind: action.kind,
    label,
    effect,
    createChange: (at, host) => ({ at, ...formatEntry(action, host) }),
  }));
});

/** Returns a change that sets a host's clock ahead by `ticks`, or behind if negative. */
export function skewClock(at: number, host: number, ticks: number): ScenarioChange {
  return { at, clock: { host: `n${host}`, offset: ticks } };
}

/** Returns a change that delays every input of a host. */
export function slowDown(at: number, host: number, delayTicks: number): ScenarioChange {
  return { at, slow: `n${host}`, by: delayTicks };
}

/** Returns a change that isolates a host from all others for the rest of the run. */
export function cutOff(at: number, host: number, hostCount: number): ScenarioChange {
  const hosts = Array.from({ length: hostCount }, (_, index) => `n${index + 1}`);
  return { at, partition: [[`n${host}`], hosts.filter((name) => name !== `n${host}`)] };
}

/** Returns a change that drops all packets from one host to another, but not in the opposite direction. */
export function cutOneWay(at: number, from: number, to: number): ScenarioChange {
  return { at, partition: [[`n${from}`], [`n${to}`]], oneWay: true };
}
