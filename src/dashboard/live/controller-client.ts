/** A reply of the controller. Status 0: there was none. */
export interface Answer {
  readonly status: number;
  readonly text: string;
}

/** Sends requests to the controller that serves this page, with the token that the user has entered. */
export class ControllerClient {
  /** The token is kept only in memory; '' if none was entered. */
  token = '';

  async ask(method: string, path: string, body?: string, headers: HeadersInit = {}): Promise<Answer> {
    try {
      const init = { method, headers, ...(body === undefined ? {} : { body }) };
      const response = await this.#fetch(path, init);
      return { status: response.status, text: await response.text() };
    } catch {
      return { status: 0, text: '' };
    }
  }

  /** Sends a read request that does not count as load of the cluster. */
  watch(path: string): Promise<Answer> {
    return this.ask('GET', path, undefined, { 'orrery-observer': '1' });
  }

  /** Requests a stream. Rejects if there is no reply. */
  listen(path: string, signal: AbortSignal): Promise<Response> {
    return this.#fetch(path, { signal });
  }

  /** Requests JSON. @returns undefined if the request failed */
  async page<T>(path: string): Promise<T | undefined> {
    const { status, text } = await this.ask('GET', path);
    return status === 200 ? (JSON.parse(text) as T) : undefined;
  }

  #fetch(path: string, init: RequestInit): Promise<Response> {
    const headers = new Headers(init.headers);
    if (this.token !== '') headers.set('authorization', `Bearer ${this.token}`);
    return fetch(path, { ...init, headers, cache: 'no-store' });
  }
}

/**
 * Encodes a key as a part of a URL. A lone surrogate is not valid Unicode, so it is replaced the way browsers
 * replace it.
 */
export function encodeKey(key: string): string {
  return encodeURIComponent(key.replace(/\p{Surrogate}/gu, '\ufffd'));
}

/**
 * Formats user input as the body of a write: as JSON if it is valid JSON, otherwise as a string. Valid JSON is
 * passed through verbatim, since a round trip could change its numbers.
 */
export function formatValueBody(typed: string): string {
  try {
    JSON.parse(typed);
    return `{"value":${typed}}`;
  } catch {
    return JSON.stringify({ value: typed });
  }
}

/**
 * Whether a key can be used in a URL. Browsers resolve `.` and `..` as path segments, even when percent-encoded.
 */
export function isAddressable(key: string): boolean {
  return key !== '' && key !== '.' && key !== '..';
}

/** Explains a failed request: by the `detail` of its reply, if there is one. */
export function describeFailure({ status, text }: Answer): string {
  if (status === 0) return 'the controller does not answer; what was asked may have happened';
  try {
    const { detail } = JSON.parse(text) as { readonly detail?: unknown };
    return typeof detail === 'string' ? detail : `status ${status}`;
  } catch {
    return `status ${status}`;
  }
}
