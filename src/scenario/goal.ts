/**
 * A goal is the ID of a `sometimes` assertion. The journal and the summary of a sweep list goals together with the
 * names of checkers, none of which has this prefix.
 */
const GOAL_PREFIX = 'sometimes: ';

export function toGoal(assertion: string): string {
  return `${GOAL_PREFIX}${assertion}`;
}

export function isGoal(goalOrChecker: string): boolean {
  return goalOrChecker.startsWith(GOAL_PREFIX);
}
