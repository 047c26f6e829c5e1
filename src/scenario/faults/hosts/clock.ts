/** The fault `clock`: the clock of a host is off, drifts, jumps or stops. */
import { withVictim } from '../../swarm/fault-slot.ts';
import { formatTicks } from '../format-fault.ts';
import type { ClockFault } from './host-controls.ts';
import { hostFault } from './host-fault.ts';

export interface SetClock {
  readonly kind: 'set-clock';
  readonly clock: ClockFault;
}

const MAX_OFFSET_TICKS = 1_000_000_000;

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
    const drift = fault.kind === 'drift' ? `${fault.numerator}/${fault.denominator}` : true;
    return { clock: { host: hosts, [fault.kind]: 'ticks' in fault ? fault.ticks : drift } };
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

/** For swarms: up to 1000 ticks off, 80 to 120 % of the speed, or frozen. */
export const drawClock = withVictim(({ period, victim, draws }) => {
  const shift = draws.dice('ticks').below(2001) - 1000;
  const drift = { numerator: 80 + draws.dice('drift').below(41), denominator: 100 };
  const freeze = true as const;
  const clockFields = draws.pick('what', [{ offset: shift }, { step: shift }, { drift }, { freeze }]);
  return [{ what: 'clock', ...period, clock: { host: [victim], ...clockFields } }];
});
