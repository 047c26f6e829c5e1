import { checkOptionalPackages, type OptionalPackage } from '../../base/os/optional-packages.ts';
import { ServeError } from './serve-error.ts';

/**
 * Runs a dynamic import that depends on optional npm packages.
 * @param feature the flag that needs the packages, for the error message
 * @throws ServeError with the install command if they are missing, or of other versions
 */
export async function importOptional<Module>(
  load: () => Promise<Module>,
  feature: string,
  packages: readonly OptionalPackage[],
): Promise<Module> {
  const problem = checkOptionalPackages(feature, packages);
  if (problem !== undefined) throw new ServeError(problem);
  return await load();
}
