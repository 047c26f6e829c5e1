import { withVictim } from '../../swarm/fault-slot.ts';
import { formatTicks } from '../format-fault.ts';
import type { ClockFault } from './host-controls.ts';
import { hostFault } from './host-fault.ts';

export interface SetClock {
  readonly kind: 'set-clock';
  readonly clock: ClockFault;
}

const MAX_OFFSET_TICKS = 1_000_000_000;

/**
 * Defines the `clock` fault of scenario files: a host's clock gets an offset, drifts, jumps or freezes.
 * `sound` restores a healthy clock. `HostClock` in the simulator implements the effect.
 */
export const clock = hostFault({
  kind: 'set-clock',
  meaning: 'the clock of a host is wrong',
  fields: ({
    anyHosts,
    withCheck,
    objectOf,
    requireOne,
    optional,
    clockRate,
    described,
    integer,
    trueOnly,
  }) => {
    const shift = integer(-MAX_OFFSET_TICKS, MAX_OFFSET_TICKS, ' of ticks');
    const clockFields = objectOf({
      host: described(anyHosts, 'which hosts'),
      offset: optional(shift, 'constant offset; negative: behind'),
      drift: optional(clockRate, 'speed: 11/10 gains a tick in ten'),
      step: optional(shift, 'single jump'),
      freeze: optional(trueOnly, 'true: the clock stops'),
      sound: optional(trueOnly, 'true: it is right again'),
    });
    const checkedFields = withCheck(clockFields, requireOne(['offset', 'drift', 'step', 'freeze', 'sound']));
    return { clock: described(checkedFields, 'which hosts, and what is wrong') };
  },
  hosts: (entry) => entry.clock.host,
  action: ({ clock: { offset, drift, step, freeze } }): SetClock => {
    if (offset !== undefined) return setClock({ kind: 'offset', ticks: offset });
    if (drift !== undefined) return setClock({ kind: 'drift', ...drift });
    if (step !== undefined) return setClock({ kind: 'step', ticks: step });
    return setClock({ kind: freeze === undefined ? 'sound' : 'freeze' });
  },
  formatEntry: ({ clock: fault }, hosts) => {
    let value: number | string | true = true;
    if ('ticks' in fault) value = fault.ticks;
    if (fault.kind === 'drift') value = `${fault.numerator}/${fault.denominator}`;
    return { clock: { host: hosts, [fault.kind]: value } };
  },
  apply: (controls, host, action) => controls.setClock(host, action.clock),
  endAction: () => setClock({ kind: 'sound' }),
  eventFields: (action) => ({ kind: 'clock-changed', fault: action.clock.kind }),
  describe: ({ clock: fault }) => {
    switch (fault.kind) {
      case 'sound':
        return undefined;
      case 'offset':
        return `${formatTicks(Math.abs(fault.ticks))} ${fault.ticks < 0 ? 'behind' : 'ahead'}`;
      case 'drift':
        return `at ${fault.numerator}/${fault.denominator} of its rate`;
      case 'step':
        return `set ${fault.ticks < 0 ? 'back' : 'forward'} by ${formatTicks(Math.abs(fault.ticks))}`;
      case 'freeze':
        return 'frozen';
    }
  },
});

function setClock(fault: ClockFault): SetClock {
  return { kind: 'set-clock', clock: fault };
}

/** Generator for swarms (random scenarios): an offset or step of up to ±1000 ticks, 80–120% speed, or a freeze. */
export const drawClock = withVictim(({ period, victim, draws }) => {
  const shift = draws.dice('ticks').below(2001) - 1000;
  const drift = { numerator: 80 + draws.dice('drift').below(41), denominator: 100 };
  const freeze = true as const;
  const clockFields = draws.pick('what', [{ offset: shift }, { step: shift }, { drift }, { freeze }]);
  return [{ what: 'clock', ...period, clock: { host: [victim], ...clockFields } }];
});
