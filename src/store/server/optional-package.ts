import { checkOptionalPackages } from '../../base/os/optional-packages.ts';
import { ServeError } from './serve-error.ts';

/**
 * Runs a dynamic import that depends on optional npm packages.
 * @param feature the flag that needs the packages, for the error message
 * @param packages their names, separated by spaces
 * @throws ServeError with the install command if they are missing, or of other versions
 */
export async function importOptional<Module>(
  load: () => Promise<Module>,
  feature: string,
  packages: string,
): Promise<Module> {
  const problem = checkOptionalPackages(feature, packages.split(' '));
  if (problem !== undefined) throw new ServeError(problem);
  return await load();
}
