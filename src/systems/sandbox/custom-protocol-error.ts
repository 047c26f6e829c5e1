import type { ErrorCause } from '../../base/lib/error-cause.ts';
import { removeTerminalCodes } from '../../base/lib/terminal-codes.ts';
import type { RefusedCall } from '../../sim/trace/refused-call.ts';

/** What is known about an error besides its text. */
export interface ErrorFacts extends ErrorCause {
  /**
   * `liveness`: something had not happened yet when the run ended. `endless-loop`: the watchdog, which goes by the
   * real clock, has interrupted a loop.
   */
  readonly kind?: 'liveness' | 'endless-loop' | undefined;
  readonly origin?: ErrorOrigin;
  /** The position in the user's code, such as `shop.js:6:1`. */
  readonly place?: string | undefined;
  /** If a command has ended: how, such as `exit status 1`. */
  readonly end?: string;
  /** If a command has ended: whether it chose to, or was ended at a limit, and so shows no bug by that. */
  readonly isDeliberate?: boolean;
  /** If a command has ended: whether Orrery has ended it at `limits.cpuSeconds`. */
  readonly isOutOfTime?: boolean;
  /** If a command has ended: the last lines of its standard error. */
  readonly errorOutput?: string | undefined;
  /** If a command has ended: the last lines of both its outputs. They vary between runs that fail alike, so the message omits them. */
  readonly lastOutput?: readonly string[];
  /** Those of the commands that have ended or are not ready. The message omits them too, since saved keys depend on it. */
  readonly refusals?: readonly RefusedCall[];
}

export interface ErrorOrigin {
  readonly host: number;
  /** Set for a service. */
  readonly tick?: number;
  /** The start of the message, such as `node 3, tick 120`. */
  readonly hostAndTime: string;
}

/**
 * An error in a user's custom protocol: it threw, or did something that the simulator does not allow. By the
 * time it is reported, the message names the node, the tick and the source location.
 */
export class CustomProtocolError extends Error {
  override readonly name = 'CustomProtocolError';
  // Private, so that test runners do not print them below the message.
  readonly #problem: string;
  readonly #rawMessage: string;
  readonly #facts: ErrorFacts;

  constructor(problem: string, facts: ErrorFacts = {}, options?: ErrorOptions) {
    const message = facts.origin === undefined ? problem : `${facts.origin.hostAndTime}: ${problem}`;
    super(removeTerminalCodes(message), options);
    this.#rawMessage = message;
    this.#problem = problem;
    this.#facts = facts;
  }

  /** The message with its escape codes, on which released keys depend. */
  get rawMessage(): string {
    return this.#rawMessage;
  }

  /** The message without host and time. */
  get problem(): string {
    return this.#problem;
  }

  get facts(): ErrorFacts {
    return this.#facts;
  }
}

/** Responses past the limit have ended the run. */
export class ResponseLimitError extends CustomProtocolError {}

/** The process of a command has failed. Like an error that a program throws, `onError` can allow for it. */
export class ProcessEndError extends Error {
  readonly facts: ErrorFacts;
  /** Such as `exit status 1`. */
  readonly reason: string;

  constructor(reason: string, errorOutput: string, facts: ErrorFacts) {
    const details = errorOutput === '' ? '' : `\nIt wrote last to its standard error:\n${errorOutput}`;
    super(`it ended: ${reason}${details}`);
    this.facts = { ...facts, errorOutput };
    this.reason = reason;
  }
}

export const NEVER_TRUE = 'the condition never became true';
