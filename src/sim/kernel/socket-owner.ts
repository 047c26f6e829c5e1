/** What the TCP stack needs of the process whose sockets it serves. */
export interface SocketOwner {
  readonly hasExited: boolean;
  /** Called when the process exits. */
  readonly exitListeners: Set<() => void>;
  /** Called at the end of each step of the process. */
  onStepEnd: () => void;
  addImmediate(callback: () => void): void;
  /** Starts a timer that is ignored if the process has exited by then. Returns a function that cancels it. */
  startTimer(ms: number, callback: () => void): () => void;
  /** Like `startTimer`, but the timer fires even after the process has exited. */
  startSystemTimer(ms: number, callback: () => void): () => void;
  /** Returns a seeded random integer in [0, bound). */
  randomBelow(bound: number): number;
  send(to: number, message: unknown): void;
}
