import type { ActionOf } from '../../../sim/acts/host-action.ts';
import type { ClockFault } from '../../../sim/acts/host-controls.ts';
import { withRandomVictim } from '../draw/fault-generator.ts';
import type { SwarmRandom } from '../draw/swarm-random.ts';
import { defineHostFault } from './host-fault.ts';

const MAX_OFFSET_TICKS = 1_000_000_000;

/**
 * Defines the `clock` fault of scenario files: a host's clock gets an offset, drifts, jumps or freezes.
 * `sound` restores a healthy clock. `HostClock` in the simulator implements the effect.
 */
export const clock = defineHostFault({
  kind: 'set-clock',
  helpText: 'the clock of a host is offset, drifts, jumps or freezes',
  fields: ({ anyHosts, clockRate, integer, objectWithOneOf, optional, required, trueFlag }) => {
    const shift = integer(-MAX_OFFSET_TICKS, MAX_OFFSET_TICKS, 'ticks');
    const clockFields = objectWithOneOf(
      { host: required(anyHosts, 'affected hosts') },
      {
        offset: optional(shift, 'constant offset; negative: behind'),
        drift: optional(clockRate, 'speed; 11/10 is 10% fast'),
        step: optional(shift, 'single jump; negative: backward'),
        freeze: optional(trueFlag, 'stop the clock'),
        sound: optional(trueFlag, 'restore a healthy clock'),
      },
    );
    return { clock: required(clockFields, 'affected hosts, and exactly one kind of fault') };
  },
  getHosts: (entry) => entry.clock.host,
  createAction: ({ clock: { offset, drift, step, freeze } }) => {
    if (offset !== undefined) return setClock({ kind: 'offset', ticks: offset });
    if (drift !== undefined) return setClock({ kind: 'drift', ...drift });
    if (step !== undefined) return setClock({ kind: 'step', ticks: step });
    return setClock({ kind: freeze === undefined ? 'sound' : 'freeze' });
  },
  formatEntry: ({ clock: fault }, hosts) => {
    // The entry has one field, named like the fault's kind. `sound` and `freeze` have the value `true`.
    let value: number | string | true = true;
    if ('ticks' in fault) value = fault.ticks;
    if (fault.kind === 'drift') value = `${fault.numerator}/${fault.denominator}`;
    return { clock: { host: hosts, [fault.kind]: value } };
  },
  traceEventFields: (action) => ({ kind: 'clock-changed', fault: action.clock.kind }),
  describe: ({ clock: fault }, wording) => {
    switch (fault.kind) {
      case 'sound':
        // A healthy clock needs no description.
        return undefined;
      case 'offset':
        return `${wording.duration(Math.abs(fault.ticks))} ${fault.ticks < 0 ? 'behind' : 'ahead'}`;
      case 'drift':
        return `at ${fault.numerator}/${fault.denominator} of its rate`;
      case 'step':
        return `set ${fault.ticks < 0 ? 'back' : 'forward'} by ${wording.duration(Math.abs(fault.ticks))}`;
      case 'freeze':
        return 'frozen';
    }
  },
});

function setClock(fault: ClockFault): ActionOf<'set-clock'> {
  return { kind: 'set-clock', clock: fault };
}

const DRAWN_SHIFT_TICKS = { min: -1000, max: 1000 };
const DRAWN_DRIFT_PERCENT = { min: -20, max: 20 };

/** Generator for swarms (random scenarios): gives one host's clock an offset, a step, a drift or a freeze. */
export const drawClock = withRandomVictim(({ period, victim, random }) => {
  const shift = random.integer('ticks', DRAWN_SHIFT_TICKS);
  const driftPercent = random.integer('drift', DRAWN_DRIFT_PERCENT);
  const drift = { numerator: 100 + driftPercent, denominator: 100 };
  const clockFields = random.pick('what', [{ offset: shift }, { step: shift }, { drift }, { freeze: true }]);
  return [{ entryKind: 'clock', ...period, clock: { host: [victim], ...clockFields } }];
});

/** From beyond a lease or an election timeout to a wrong time zone. */
export const SKEW_TICKS = [20_000, 600_000, 7_200_000, 28_800_000];

export function drawSkewTicks(random: SwarmRandom): number {
  return random.pick('ticks', SKEW_TICKS) * (random.coin('ahead') ? 1 : -1);
}

/** Generator for swarms: a clock that is wrong by seconds to hours. */
export const drawSkew = withRandomVictim(({ period, victim, random }) => {
  const offset = drawSkewTicks(random);
  return [{ entryKind: 'clock', ...period, clock: { host: [victim], offset } }];
});
