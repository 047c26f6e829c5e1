import type { Change } from '../../explore/recorded/change.ts';
import { getHostFault, HOST_FAULTS } from '../../scenario/faults/host-faults.ts';

interface HostButton {
  readonly label: string;
  /** What it does to the host: `crashes`. */
  readonly effect: string;
  readonly press: (at: number, host: string) => Change;
}

/** The faults of hosts that a menu offers, with their labels. Each fault defines its own. */
export const HOST_BUTTONS: readonly HostButton[] = Object.values(HOST_FAULTS).flatMap((fault) => {
  const { buttons = [], formatEntry } = getHostFault(fault);
  return buttons.map(({ label, effect, action }) => ({
    label,
    effect,
    press: (at, host) => ({ at, ...formatEntry(action, host) }),
  }));
});

/** Sets the clock of a host ahead. @param ticks negative: behind */
export function skewClock(at: number, host: number, ticks: number): Change {
  return { at, clock: { host: `n${host}`, offset: ticks } };
}

/** Delays every input of a host. @param by ticks */
export function slowDown(at: number, host: number, by: number): Change {
  return { at, slow: `n${host}`, by };
}

/** Cuts a host off from all others, until the end of the run. */
export function cutOff(at: number, host: number, hostCount: number): Change {
  const hosts = Array.from({ length: hostCount }, (_, index) => `n${index + 1}`);
  return { at, partition: [[`n${host}`], hosts.filter((name) => name !== `n${host}`)] };
}

/** Drops all packets from one host to another, but not in the other direction. */
export function cutOneWay(at: number, from: number, to: number): Change {
  return { at, partition: [[`n${from}`], [`n${to}`]], oneWay: true };
}
