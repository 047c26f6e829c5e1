/** The entry of the command line: runs it, and turns its result or error into the exit status. */
import { maskCredentials } from './credentials.ts';
import type { ExitStatus } from './exit-status.ts';
import { EXIT } from './exit-status.ts';
import { applicationCommand } from './home.ts';
import { InternalError, isUserFault } from './internal-error.ts';
import { err } from './output.ts';
import { quote } from './quote.ts';
import { isSystemError } from './system-error.ts';
import { UserError } from './user-error.ts';

const args = process.argv.slice(2);
// Imported here, so that its errors are reported: yargs reads the working directory when it is loaded, which may not exist.
exitWith(
  import('./command-line.ts').then(({ runCommandLine }) => runCommandLine(args)),
  args,
);

/** Exits with the status of a command, after printing its error if it fails. */
function exitWith(command: Promise<ExitStatus>, args: readonly string[]): void {
  // Without this, Node would free its memory piece by piece before it exits, which the system does at once.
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

/** Prints an error on standard error. @returns the exit status for it */
function printError(error: unknown, args: readonly string[]): ExitStatus {
  if (isUserFault(error)) {
    err.line(error.message);
    return error instanceof UserError ? error.status : EXIT.badInput;
  }
  const bug = error instanceof InternalError ? error : undefined;
  const cause = bug === undefined ? error : bug.cause;
  if (isSystemError(cause) && cause.syscall === 'uv_cwd') {
    err.line('the working directory no longer exists; change to another one');
    return EXIT.badInput;
  }
  err.line('This is a bug in Orrery. Please report it with these lines:');
  err.line(cause instanceof Error ? (cause.stack ?? cause.message) : String(cause));
  err.line(`again: ${bug?.command ?? [applicationCommand(), ...maskCredentials(args).map(quote)].join(' ')}`);
  return EXIT.internalError;
}
