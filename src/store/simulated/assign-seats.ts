import { must } from '../../base/lib/assert.ts';
import { compareText } from '../../base/lib/order.ts';
import type { HostPlan } from '../../scenario/scenario.ts';
import { packSeat, type Seat } from '../node/core/membership/seat.ts';

/**
 * Returns each host's seat: its zone and ring weight, packed into one number. Zones are numbered from 1 in
 * the sort order of their names, and 0 means no zone.
 */
export function assignSeats(hosts: readonly HostPlan[]): readonly Seat[] {
  const zoneNames = new Set(hosts.flatMap(({ zone }) => (zone === undefined ? [] : [zone])));
  const zoneNumbers = new Map([...zoneNames].sort(compareText).map((name, index) => [name, index + 1]));
  return hosts.map(({ zone, weight = 1 }) =>
    packSeat(zone === undefined ? 0 : must(zoneNumbers.get(zone), `zone ${zone}`), weight),
  );
}
