/** A system call that the tracer has refused. */
export interface RefusedCall {
  readonly hostName: string;
  /** With its error, as in `chroot (EPERM)`. */
  readonly call: string;
}
