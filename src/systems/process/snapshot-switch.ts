/** Whether real programs may start from a snapshot. */

let areSuspended = false;

/** The flag `--no-snapshot` sets this variable, so that worker processes follow it. */
export function areSnapshotsEnabled(): boolean {
  return !areSuspended && process.env['ORRERY_SNAPSHOT'] !== 'off';
}

/** Makes the runs within `work` start their programs anew. Existing snapshots stay. */
export function withoutSnapshots<Result>(work: () => Result): Result {
  const wereSuspended = areSuspended;
  areSuspended = true;
  try {
    return work();
  } finally {
    areSuspended = wereSuspended;
  }
}
