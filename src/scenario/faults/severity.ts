/** The strength of a fault, from 1 up, which the shrinker tries to lower. */
export interface Severity<Fault> {
  readonly current: number;
  /** Returns the same fault with a lower strength. */
  readonly reduceTo: (level: number) => Fault;
}
