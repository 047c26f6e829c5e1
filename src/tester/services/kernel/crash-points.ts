/** A call on a file. Its crash point lies just after a change, or just before a sync. */
export interface FileStep {
  /**
   * `empty` truncates to size 0. `print` is a write that looks like a message for people: an append with a time of day
   * to a path with "log" in it. `map` makes a shared mapping writable, and has no point.
   */
  readonly call:
    | ('create' | 'link' | 'unlink' | 'rename')
    | ('write' | 'print' | 'empty' | 'truncate' | 'extend' | 'sync' | 'map');
  readonly path: string;
  /** The new path of a rename. */
  readonly target?: string | undefined;
  /** Where a write lies. It begins over the old bytes of the first block, or else extends the file, or does neither. */
  readonly part?: 'head' | 'end' | 'middle' | undefined;
  /** Whether a write crosses the boundary of a block, in a file that has held data before. */
  readonly isTearable?: boolean;
  /** Where the service starts. All paths are absolute. */
  readonly folder: string;
  /** Returns the lines of a simulated Node that make the call. */
  readonly readStack?: (() => readonly string[] | undefined) | undefined;
}

/** The crash points of a service's process, with its threads and children. */
export interface ProcessPoints {
  /** Whether `pass` may return true in this tick. */
  isArmed(): boolean;
  /** Returns whether the process must halt at this step. */
  pass(step: FileStep): boolean;
  /** Call this when the kernel has all that the process did before the point. Returns whether the process is halted. */
  haltIfDue(): boolean;
}
