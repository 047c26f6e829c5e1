/** Confines the compiler and the programs of a solution. */

/** Says why this system cannot confine a solution, as a clause such as `only Linux has Landlock`. */
export function findConfinementObstacle(): string | undefined {
  return process.platform === 'linux' ? undefined : 'only Linux has Landlock';
}
