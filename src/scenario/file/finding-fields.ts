import { boolean, integer, text } from '../fields/scalars.ts';
import { objectOf, optional, required } from '../fields/schema-builders.ts';

const path = text(1, 4000);
const count = integer(1, 1_000_000_000);

export const findingField = objectOf({
  search: required(path, 'scenario that was searched'),
  row: optional(text(1, 200), 'row of grade in which it failed'),
  sweep: optional(boolean, 'whether it needs a sweep to be found again'),
  key: required(text(1, 200), 'short key of the failure'),
  digest: optional(text(1, 64), 'digest of the run that failed'),
  failed: optional(count, 'number of runs with this failure'),
  runs: optional(count, 'number of runs of the search'),
  allowed: optional(text(0, 100_000), 'faults, hosts and actions of the search'),
  ignoreStatus: optional(boolean, 'whether the search had --ignore-status'),
  unshrunk: optional(path, 'same finding before shrinking'),
  tactics: optional(text(1, 100_000), 'how its faults were aimed'),
});
