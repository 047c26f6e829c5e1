/** Builds the environment variables of external programs. */

/**
 * A runtime copies its environment to its heap, so the lengths of variables decide when it collects garbage, and with
 * that the order of its threads. Inherited ones are therefore padded with slashes, to these lengths.
 */
const PATH_LENGTH = 4000;
const HOME_LENGTH = 64;

/**
 * Builds a program's environment. Only PATH and HOME are inherited, so that programs can find their
 * toolchains. Any other inherited variable could make a run differ between machines.
 * @param overrides variables set by the scenario
 */
export function createEnvironment(
  seed: number,
  overrides: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const { PATH = '', HOME = '/' } = process.env;
  return {
    // With a name appended, the added folder still fits into PATH_MAX, so a search there fails with ENOENT.
    PATH: `${PATH}:/nonexistent`.padEnd(PATH_LENGTH, '/'),
    HOME: HOME.padEnd(HOME_LENGTH, '/'),
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    // Python would otherwise randomize string hashes, and with them the order of sets.
    PYTHONHASHSEED: `${seed}`,
    // Otherwise the first run would write compiled files, and later runs would skip that work.
    PYTHONDONTWRITEBYTECODE: '1',
    ...overrides,
  };
}
