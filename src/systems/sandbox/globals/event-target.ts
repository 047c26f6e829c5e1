import type { EventLoop } from './event-loop.ts';

type Listener = ((event: Event) => unknown) | { handleEvent(event: Event): unknown };

interface ListenerOptions {
  readonly once?: boolean;
  readonly signal?: EventTarget & { readonly aborted: boolean };
}

interface Registration {
  readonly type: string;
  readonly listener: Listener;
  readonly once: boolean;
}

/** The DOM `Event` for simulated programs, without bubbling and capturing. See WHATWG DOM, "Events". */
export class Event {
  readonly type: string;
  readonly cancelable: boolean;
  target: EventTarget | null = null;
  defaultPrevented = false;
  /** Set by `stopImmediatePropagation`. Not part of the DOM's interface. */
  isStopped = false;

  constructor(type: string, { cancelable = false }: { readonly cancelable?: boolean } = {}) {
    this.type = `${type}`;
    this.cancelable = cancelable;
  }

  get currentTarget(): EventTarget | null {
    return this.target;
  }

  preventDefault(): void {
    this.defaultPrevented = this.cancelable;
  }

  /** A no-op, since events do not bubble. */
  stopPropagation(): void {}

  stopImmediatePropagation(): void {
    this.isStopped = true;
  }
}

class CustomEvent extends Event {
  readonly detail: unknown;

  constructor(type: string, options: { readonly cancelable?: boolean; readonly detail?: unknown } = {}) {
    super(type, options);
    this.detail = options.detail ?? null;
  }
}

/** The DOM `EventTarget` for simulated programs. It reports errors through the simulated event loop. */
export class EventTarget {
  /** The program's event loop. `defineEventTarget` sets it on a subclass. */
  static readonly loop: EventLoop;
  /** Replaced on every change, so that a dispatch in progress does not see listeners added during it. */
  #registrations: readonly Registration[] = [];

  addEventListener(type: string, listener: Listener | null, options?: ListenerOptions | boolean): void {
    // A boolean in place of the options is the `capture` flag, which has no effect here.
    const { once = false, signal } = typeof options === 'object' ? options : {};
    if (!listener || signal?.aborted || this.#find(type, listener) !== undefined) return;
    this.#registrations = [...this.#registrations, { type, listener, once }];
    signal?.addEventListener('abort', () => this.removeEventListener(type, listener), { once: true });
  }

  removeEventListener(type: string, listener: Listener | null): void {
    const registration = this.#find(type, listener);
    if (registration !== undefined)
      this.#registrations = this.#registrations.filter((other) => other !== registration);
  }

  dispatchEvent(event: Event): boolean {
    event.target = this;
    for (const registration of this.#registrations) {
      const { type, listener, once } = registration;
      if (event.isStopped) break;
      // An earlier listener may have removed this one.
      if (type !== event.type || !this.#registrations.includes(registration)) continue;
      if (once) this.removeEventListener(type, listener);
      this.#invokeListener(listener, event);
    }
    return !event.defaultPrevented;
  }

  /** As in Node, an error is rethrown later as an uncaught exception, so that other listeners still run. */
  #invokeListener(listener: Listener, event: Event): void {
    try {
      if (typeof listener === 'function') Reflect.apply(listener, this, [event]);
      else listener.handleEvent(event);
    } catch (error) {
      (this.constructor as typeof EventTarget).loop.queueNextTick(() => {
        throw error;
      });
    }
  }

  #find(type: string, listener: Listener | null): Registration | undefined {
    return this.#registrations.find(
      (registration) => registration.type === type && registration.listener === listener,
    );
  }
}

/** Creates the event classes for one simulated program, bound to its event loop. */
export function defineEventTarget(loop: EventLoop) {
  const BoundEventTarget = class extends EventTarget {
    static override readonly loop = loop;
    static override readonly name = 'EventTarget';
  };
  return { EventTarget: BoundEventTarget as typeof EventTarget, Event, CustomEvent };
}
