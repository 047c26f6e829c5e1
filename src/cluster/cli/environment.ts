/** An empty value counts as unset, because shell scripts forward unset variables as ''. */
export function readEnvironmentVariable(
  name: string,
  environment: NodeJS.ProcessEnv = process.env,
): string | undefined {
  const value = environment[name];
  return value === '' ? undefined : value;
}
