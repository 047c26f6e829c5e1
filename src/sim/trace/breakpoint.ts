/** A system call by which a program does something that an observer can see. */
export type SystemCall =
  | { readonly kind: 'send' | 'receive'; readonly connection: string }
  /** `change` is the number that the change of a file has in a `DiskEvent`. */
  | { readonly kind: 'change' | 'sync'; readonly change: number }
  | { readonly kind: 'crash-point' }
  /** A fatal signal counts too. */
  | { readonly kind: 'exit' };

/** Lets an observer look into the service of one host. */
export interface Breakpoint {
  readonly host: number;
  /** The tick in which a command pauses at each system call, if any. */
  readonly tick: number | undefined;
  /**
   * Called in each pause, after the disk events of the call. Returns true to stop the command there for good.
   * @param call set if it uses a connection or ends the process
   */
  onPause(call: SystemCall | undefined): boolean;
  /** The current call has a crash point at which the service halts. */
  onHalt?(tick: number, stack: readonly string[] | undefined): void;
}
