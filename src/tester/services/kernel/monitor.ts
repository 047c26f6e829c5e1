/** A socket, as a fault can get at it. */
export interface WatchedSocket {
  /** Names the connection. It is the same at both ends. */
  readonly key: string;
  readonly isClient: boolean;
  readonly remoteHost: number;
  interrupt(how: 'reset' | 'close'): void;
  setSilent(isSilent: boolean): void;
}

/** Sees what the processes of all hosts do, and may get in their way. It is called in the step of their host. */
export interface Monitor {
  /** Called for each socket, when it connects or is accepted. */
  watchSocket(socket: WatchedSocket, host: number): SocketWatcher | undefined;
  /** Returns whether the name resolves. */
  allowLookUp(host: number, name: string): boolean;
  /** Returns a function to be called when the sync has completed. */
  onSync(host: number): () => void;
  onRename(host: number): void;
  onTimer(host: number, ms: number): void;
  /** A program has given a promise to `settles`. Returns a function to be called when it has settled. */
  expectSettled(host: number, place: string): () => void;
  /** The host's program exits since it has nothing left to do, so its pending promises never settle. */
  onIdleExit(host: number): void;
}

export interface SocketWatcher {
  /** Returns the part of the bytes that is sent. */
  onWrite(bytes: string): string;
  onRead(byteCount: number): void;
  /** The process has closed the socket, or was told that the connection is over. */
  onEnd(cause: 'close' | 'end' | 'error'): void;
}
