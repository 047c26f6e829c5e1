import { Ring } from '../../../../src/store/node/core/ring/ring.ts';
import { Headroom } from '../../../../src/store/node/ownership/headroom.ts';
import type { OwnerReport } from '../../../../src/store/node/ownership/report-message.ts';

const MEGABYTE = 1024 * 1024;

/** All figures are in megabytes. */
export function report(live: number, used = live, limit = 100): OwnerReport {
  return {
    liveBytes: live * MEGABYTE,
    usedBytes: used * MEGABYTE,
    limitBytes: limit * MEGABYTE,
    isRelearning: false,
  };
}

/** The nodes that are up are those with an entry. One whose entry is undefined sends no figures. */
export function createHeadroom(reports: Readonly<Record<number, OwnerReport | undefined>>): Headroom {
  return new Headroom({
    replicas: 3,
    isUp: (node) => node in reports,
    findReport: (node) => reports[node],
    getRing: (owners) =>
      new Ring(
        { ids: Int32Array.from(owners, ({ id }) => id), seats: Int32Array.from(owners, ({ seat }) => seat) },
        256,
      ),
  });
}
