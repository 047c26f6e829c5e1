/**
 * Adds advice to an uncaught error that bundling may have caused: a module that is not found, or a missing
 * value, such as `module.filename` or `require.resolve`, while the service's files are evaluated.
 */
export function addLoadAdvice(
  error: unknown,
  { file, isLoading }: { readonly file: string; readonly isLoading: boolean },
): void {
  // An error with a cause, such as that of a failed `fetch`, has another explanation.
  if (!(error instanceof Error) || error.cause !== undefined) return;
  const isMissingValue = error instanceof TypeError || error instanceof ReferenceError;
  const isMissingModule = 'code' in error && error.code === 'MODULE_NOT_FOUND';
  if (!isMissingModule && !(isLoading && isMissingValue)) return;
  const advice = `if the program loads in Node itself, try \`command: node ${file}\` in place of \`file\``;
  Reflect.set(error, 'message', `${error.message}; ${advice}`);
}
