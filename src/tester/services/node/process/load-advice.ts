import type { ProcessPlan } from '../../../plan/services.ts';

/** What V8 says of `new WebSocket(…)`. That global stays undefined, so that packages which check for it fall back. */
const MISSING_WEBSOCKET = /\bWebSocket is not a constructor$/;

/** Returns the advice to run real Node, if that is possible: an adapter is always simulated. */
export function suggestCommand({ use, file }: ProcessPlan): string | undefined {
  return use === 'workload' || file === undefined
    ? undefined
    : `\`command: node ${file}\` in place of \`file\``;
}

/**
 * Adds advice to an error that the simulation of Node may have caused: a module that is not found, a missing
 * `WebSocket`, or a missing value, such as `module.filename` or `require.resolve`, while the files are evaluated.
 */
export function addLoadAdvice(error: unknown, plan: ProcessPlan, { isLoading = false } = {}): void {
  // An error with a cause, such as that of a failed `fetch`, has another explanation.
  if (!(error instanceof Error) || error.cause !== undefined) return;
  const isMissingValue = error instanceof TypeError || error instanceof ReferenceError;
  const isMissingModule = 'code' in error && error.code === 'MODULE_NOT_FOUND';
  const command = suggestCommand(plan);
  const addAdvice = (advice: string) => Reflect.set(error, 'message', `${error.message}; ${advice}`);
  if (MISSING_WEBSOCKET.test(error.message))
    addAdvice(`import WebSocket from the package ws${command === undefined ? '' : `, or use ${command}`}`);
  else if (command !== undefined && (isMissingModule || (isLoading && isMissingValue)))
    addAdvice(`if the program loads in Node itself, try ${command}`);
}
