/**
 * An error in a user's custom protocol: it threw, or did something that the simulator does not allow. By the
 * time it is reported, the message names the node, the tick and the source location.
 */
export class CustomProtocolError extends Error {
  override readonly name = 'CustomProtocolError';
}
