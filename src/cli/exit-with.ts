import { removeTerminalCodes } from '../base/lib/terminal-codes.ts';
import { EXIT, type ExitStatus } from '../base/os/exit-status.ts';
import { applicationCommand } from '../base/os/home.ts';
import { quote } from '../base/os/quote.ts';
import { maskText } from '../base/os/secrets.ts';
import { isSystemError } from '../base/os/system-error.ts';
import { getErrorStatus, InternalError, isUserError } from '../runner/open/internal-error.ts';
import { sanitizeOutput } from '../sim/trace/format/name.ts';
import { CustomProtocolError, type ErrorFacts } from '../systems/sandbox/custom-protocol-error.ts';
import { maskCredentials } from './credentials.ts';
import { err } from './output.ts';
import { toSourceStack } from './source-stack.ts';

/** Sets the exit status once the command settles, printing its error if it rejects. */
export function exitWith(command: Promise<ExitStatus>, args: readonly string[]): void {
  // Exit explicitly to skip Node's slow heap teardown. The OS frees the memory at once.
  process.once('beforeExit', () => process.exit());
  command.then(
    (status) => {
      process.exitCode = status;
    },
    (error: unknown) => {
      process.exitCode = printError(error, args);
    },
  );
}

/** Prints an error to stderr, and returns the matching exit status. */
export function printError(error: unknown, args: readonly string[]): ExitStatus {
  if (isUserError(error)) {
    // What a program has thrown is quoted with its line breaks, and indented so that no line passes for ours.
    const isThrown = error instanceof CustomProtocolError && error.cause !== undefined;
    const message = removeTerminalCodes(error.message);
    err.line(isThrown ? maskText(message).replace(/\n(?=\S)/g, '\n  ') : message);
    if (error instanceof CustomProtocolError)
      err.lines([...quoteStandardOutput(error.facts), ...formatRefusals(error.facts)]);
    return getErrorStatus(error);
  }
  const internalError = error instanceof InternalError ? error : undefined;
  const cause = internalError === undefined ? error : internalError.cause;
  if (isSystemError(cause) && cause.syscall === 'uv_cwd') {
    err.line('the working directory no longer exists; change to another one');
    return EXIT.badInput;
  }
  err.line('This is a bug in Orrery. Keep these lines and your input files, which reproduce it:');
  err.line(cause instanceof Error ? toSourceStack(cause.stack ?? cause.message) : String(cause));
  const command =
    internalError?.command ?? [applicationCommand(), ...maskCredentials(args).map(quote)].join(' ');
  err.line(`reproduce: ${command}`);
  return EXIT.internalError;
}

/** Some programs, such as Redis and MongoDB, print the reason for their exit to standard output. */
function quoteStandardOutput({ errorOutput, lastOutput = [] }: ErrorFacts): readonly string[] {
  if (errorOutput !== '' || lastOutput.length === 0) return [];
  return ['It wrote last to its standard output:', ...lastOutput.map(sanitizeOutput)];
}

function formatRefusals({ refusals = [] }: ErrorFacts): readonly string[] {
  return refusals.map(
    ({ hostName, call }) =>
      `Orrery refused ${hostName} the system call ${call}; if the program needs it, configure it to do without.`,
  );
}
