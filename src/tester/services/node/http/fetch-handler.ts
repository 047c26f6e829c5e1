/** What Node's `fetch` passes to its dispatcher, to receive the response. Source: undici, docs/api/Dispatcher.md. */
export interface DispatchHandler {
  onConnect(abort: (reason?: Error) => void): void;
  /** @returns false to pause the response until `resume` is called */
  onHeaders(status: number, headers: readonly Buffer[], resume: () => void, statusText: string): boolean;
  onData(chunk: Buffer): boolean;
  onComplete(trailers: readonly Buffer[]): void;
  onError(error: Error): void;
}

/** The handler of undici 8, which Node 26 has. It aborts and pauses through a controller. */
export interface ControlledHandler {
  onRequestStart(controller: object): void;
  onResponseStart(controller: object, status: number, headers: object, statusText: string): void;
  onResponseData(controller: object, chunk: Buffer): void;
  onResponseEnd(controller: object, trailers: object): void;
  onResponseError(controller: object, error: Error): void;
}

export function toDispatchHandler(handler: ControlledHandler): DispatchHandler {
  let isPaused = false;
  const controller = {
    pause: (): void => {
      isPaused = true;
    },
  };
  return {
    onConnect: (abort) => handler.onRequestStart(Object.assign(controller, { abort })),
    onHeaders(status, rawHeaders, resume, statusText) {
      // `fetch` reads the raw headers where there are any, and needs no parsed ones.
      handler.onResponseStart(Object.assign(controller, { rawHeaders, resume }), status, {}, statusText);
      return true;
    },
    onData(chunk) {
      isPaused = false;
      handler.onResponseData(controller, chunk);
      return !isPaused;
    },
    onComplete: () => handler.onResponseEnd(controller, {}),
    onError: (error) => handler.onResponseError(controller, error),
  };
}
