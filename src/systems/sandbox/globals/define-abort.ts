import type { ExceptionClass } from './define-exception.ts';
import type { Event, EventTarget } from './event-target.ts';

type Listener = (event: Event) => unknown;
/** The subset of `AbortSignal` that the simulated timers and events use. */
export interface AbortSignal extends EventTarget {
  readonly aborted: boolean;
  readonly reason: unknown;
}

type SetTimer = (callback: () => void, ms: number) => unknown;

interface Platform {
  readonly Event: typeof Event;
  readonly EventTarget: typeof EventTarget;
  readonly DOMException: ExceptionClass;
}

/** Creates `AbortController` and `AbortSignal`, with timeouts in virtual time. See WHATWG DOM, "Aborting". */
export function defineAbort(
  { Event, EventTarget, DOMException }: Platform,
  setTimer: SetTimer,
): Readonly<Record<'AbortController' | 'AbortSignal', unknown>> {
  // The instance side of `AbortSignal`. The static methods need `abort`, and so follow in a subclass below.
  class Signal extends EventTarget {
    aborted = false;
    reason: unknown;
    /** The signals that `AbortSignal.any` derived from this signal. */
    readonly dependents: Signal[] = [];
    #onabort: Listener | null = null;

    get onabort(): Listener | null {
      return this.#onabort;
    }

    set onabort(listener: Listener | null) {
      this.removeEventListener('abort', this.#onabort);
      this.#onabort = listener;
      this.addEventListener('abort', listener);
    }

    throwIfAborted(): void {
      if (this.aborted) throw this.reason;
    }
  }
  /** Lists the signals that aborting `signal` affects, which excludes those that are already aborted. */
  const listWithDependents = (signal: Signal): readonly Signal[] =>
    signal.aborted ? [] : [signal, ...signal.dependents.flatMap(listWithDependents)];
  /** As the spec requires, marks the signal and all its dependents as aborted before any listener fires. */
  const abort = (
    signal: Signal,
    reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
  ): void => {
    const signals = new Set(listWithDependents(signal));
    for (const abortedSignal of signals) Object.assign(abortedSignal, { aborted: true, reason });
    for (const abortedSignal of signals) abortedSignal.dispatchEvent(new Event('abort'));
  };
  const AbortSignal = class extends Signal {
    static override readonly name = 'AbortSignal';

    static abort(reason?: unknown): Signal {
      const signal = new AbortSignal();
      abort(signal, reason);
      return signal;
    }

    static timeout(ms: number): Signal {
      const signal = new AbortSignal();
      const message = 'The operation was aborted due to timeout';
      setTimer(() => abort(signal, new DOMException(message, 'TimeoutError')), ms);
      return signal;
    }

    static any(signals: Iterable<Signal>): Signal {
      const combinedSignal = new AbortSignal();
      for (const signal of signals) {
        if (signal.aborted) abort(combinedSignal, signal.reason);
        else signal.dependents.push(combinedSignal);
      }
      return combinedSignal;
    }
  };
  const AbortController = class {
    readonly signal = new AbortSignal();

    abort(reason?: unknown): void {
      abort(this.signal, reason);
    }
  };
  return { AbortController, AbortSignal };
}
