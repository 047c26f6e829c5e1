import { testcaseName } from '../../open/testcase-name.ts';

/** How many testcase names go into a sweep's name, and how long each may be. */
const MAX_NAMES = 3;
const MAX_NAME_LENGTH = 60;

/** Derives the sweep's name, such as `read+quorum+2-more`, which is also its folder in `out/sweep/`. */
export function formatSweepName(paths: readonly string[]): string {
  const names = paths
    .slice(0, MAX_NAMES)
    .map((path) => testcaseName(path).replaceAll('/', '-').slice(0, MAX_NAME_LENGTH));
  const omittedCount = paths.length - names.length;
  return [...names, ...(omittedCount > 0 ? [`${omittedCount}-more`] : [])].join('+');
}
