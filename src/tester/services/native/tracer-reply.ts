/** A reply from the tracer, which says why a step of the program ended. */
export interface TracerReply {
  /** `wait` if the program is blocked. Otherwise how it ended, such as `exit` or `signal`; see `describeEnd`. */
  readonly kind: string;
  /**
   * For `wait`, the virtual time at which the program must run next, or -1 if it waits only for input. For
   * the other kinds, an exit status, a signal number, the exceeded limit or an errno.
   */
  readonly detail: number;
  /** What the program has written since the previous reply. */
  readonly output: Buffer;
}
