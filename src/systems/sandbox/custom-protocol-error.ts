/**
 * An error in a user's custom protocol: it threw, or did something that the simulator does not allow. By the
 * time it is reported, the message names the node, the tick and the source location.
 */
export class CustomProtocolError extends Error {
  override readonly name = 'CustomProtocolError';
}

export const NEVER_TRUE = 'the condition never became true';
export const NEVER_SETTLED = 'settles: the promise never settled';

/** Whether the message of an error says that something had not happened yet when the run ended. */
export function isLivenessError(message: string): boolean {
  return message.includes(NEVER_TRUE) || message.includes(NEVER_SETTLED);
}
