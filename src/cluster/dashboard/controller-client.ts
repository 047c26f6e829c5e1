import { ref } from 'vue';
import { tryParseJson } from '../../base/lib/json.ts';
import { majorityOf } from '../../base/lib/numbers.ts';
import { formatNodeList, type NodeCard } from './card.ts';

/** An HTTP response from the controller. Status 0 means that the request failed without a response. */
export interface ControllerResponse {
  readonly status: number;
  readonly text: string;
  readonly headers?: Headers;
}

/** Longer than the controller waits for a node. */
const TIMEOUT_MS = 20_000;

/** HTTP client for the controller, the process that manages a cluster's nodes and serves its page. */
export class ControllerClient {
  /** The bearer token entered by the user, or ''. It is kept only in memory. */
  token = '';
  /** Whether a change was refused because the token only allows reading. */
  readonly isReadOnly = ref(false);

  /** Sends a request. Never rejects: a network error or a timeout yields status 0. */
  async request(
    method: string,
    path: string,
    body?: string,
    headers: HeadersInit = {},
    timeoutMs = TIMEOUT_MS,
  ): Promise<ControllerResponse> {
    try {
      const init = {
        method,
        headers,
        signal: AbortSignal.timeout(timeoutMs),
        ...(body === undefined ? {} : { body }),
      };
      const response = await this.#fetch(path, init);
      if (response.status === 403) this.isReadOnly.value = true;
      return { status: response.status, text: await response.text(), headers: response.headers };
    } catch {
      return { status: 0, text: '' };
    }
  }

  /** Sends a GET request that is excluded from the cluster's load statistics. */
  observe(path: string, timeoutMs?: number): Promise<ControllerResponse> {
    return this.request('GET', path, undefined, { 'orrery-observer': '1' }, timeoutMs);
  }

  /** Opens a streaming response. Rejects on a network error. */
  openStream(path: string, signal: AbortSignal): Promise<Response> {
    return this.#fetch(path, { signal });
  }

  /** Fetches and parses a JSON resource. Returns undefined unless the status is 200. */
  async getJson<T>(path: string): Promise<T | undefined> {
    const { status, text } = await this.request('GET', path);
    return status === 200 ? (JSON.parse(text) as T) : undefined;
  }

  #fetch(path: string, init: RequestInit): Promise<Response> {
    const headers = new Headers(init.headers);
    if (this.token !== '') headers.set('authorization', `Bearer ${this.token}`);
    return fetch(path, { ...init, headers, cache: 'no-store' });
  }
}

/** Encodes a key as a path segment. Lone surrogates, which `encodeURIComponent` refuses, become U+FFFD. */
export function encodeKey(key: string): string {
  return encodeURIComponent(key.replace(/\p{Surrogate}/gu, '\ufffd'));
}

/** Whether a key can be used in a URL. Browsers resolve `.` and `..` as path segments, even if encoded. */
export function isAddressable(key: string): boolean {
  return key !== '' && key !== '.' && key !== '..';
}

/** Returns the error message for a failed request: the response's `detail` field, or else its status. */
export function describeFailure({ status, text }: ControllerResponse): string {
  if (status === 0) return 'the controller does not answer; what was asked may have happened';
  const { detail } = (tryParseJson(text) ?? {}) as { readonly detail?: unknown };
  return typeof detail === 'string' ? detail : `status ${status}`;
}

/** Returns a clause about the writes of a batch that did not succeed, or '' if there are none. */
export function describeFailures(failures: readonly ControllerResponse[]): string {
  const [first] = failures;
  if (first === undefined) return '';
  const isRefused = ({ status }: ControllerResponse) => (status >= 400 && status < 500) || status === 507;
  return failures.every(isRefused)
    ? `; the others were refused: ${describeFailure(first)}`
    : '; the others failed, or may still take effect';
}

/**
 * Explains a failed request for a key. The server's error lists every possible cause, so a more specific
 * message is used when the page knows that the key's replicas have no majority.
 */
export function describeKeyFailure(
  response: ControllerResponse,
  replicas: readonly number[],
  cards: readonly NodeCard[],
): string {
  const absent = replicas.filter((id) =>
    cards.some(({ node, nodeState }) => node === id && nodeState !== 'up'),
  );
  const { outcome } = (tryParseJson(response.text) ?? {}) as { readonly outcome?: 'failed' | 'unknown' };
  const hasMajority = absent.length === 0 || replicas.length - absent.length >= majorityOf(replicas.length);
  if (outcome === undefined || hasMajority) return describeFailure(response);
  const effect = outcome === 'failed' ? 'nothing was changed' : 'it may still take effect';
  return `it needs a majority of the ${replicas.length} replicas, and got no reply from ${formatNodeList(absent)}; ${effect}; retry when they are back`;
}
