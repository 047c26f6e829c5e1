/** A flow while it grows. */

import type { Reply } from '../play/fetch.ts';
import { findHeader } from '../play/http-message.ts';
import { isObject, type Operation } from './description.ts';
import { encodeRequest } from './encode-request.ts';
import {
  encodeText,
  type Grant,
  LONG_INTEGER,
  type ObservedReply,
  type Request,
  type Step,
  type User,
} from './step.ts';

export type Sent = Pick<Step, 'bytes' | 'isMailbox' | 'grant' | 'given'> & {
  readonly ignoresRetryAfter?: boolean;
};

export interface Refusal extends Pick<Reply, 'status' | 'body'> {
  readonly step?: Step;
}

export interface Server {
  readonly url: URL;
  readonly mailUrl: URL | undefined;
  /** The words that run the owner's script, which comes before all requests. */
  readonly givenCommand: readonly string[] | undefined;
  /** Returns the reply of an application that has got nothing but the `earlier` requests. */
  send(earlier: readonly Sent[], request: Sent): ObservedReply;
  /** Returns the changes of the user's row that may give more rights, the likeliest first. */
  listGrants(earlier: readonly Sent[], user: User): readonly Grant[];
  /** Returns after how many successful requests the script fails, if it does. */
  runScript(
    script: string,
    steps: readonly Sent[],
  ): { readonly position: number; readonly reason: string; readonly isRefused: boolean } | undefined;
}

export class Draft {
  readonly server: Server;
  basePath = '';
  probeCount = 0;
  /** The requests that have succeeded. Removing the last ones undoes them. */
  steps: Step[] = [];
  /** The latest response of each operation that has not. */
  readonly refusals = new Map<Operation, Refusal>();
  /** The operations whose guessed fields have been varied one by one. */
  readonly varied = new Set<Operation>();

  constructor(server: Server) {
    this.server = server;
  }

  has(operation: Operation): boolean {
    return this.steps.some((step) => step.operation === operation);
  }

  encode(request: Request): string {
    return request.grant?.command ?? encodeRequest(request, this.server.url.host, this.steps);
  }

  /** Sends a request after the steps so far, and does not keep it. */
  probe(request: Request): Step {
    this.probeCount += 1;
    const bytes = this.encode(request);
    const reply = this.server.send(this.steps, { ...request, bytes });
    return { ...request, bytes, reply, data: parseReply(reply) };
  }

  /** Keeps what `add` appends only if it returns true. */
  keepIf(add: () => boolean): boolean {
    const { length } = this.steps;
    const isKept = add();
    if (!isKept) this.steps.length = length;
    return isKept;
  }

  /** Adds a step that lists the mails to a user, if there are any. */
  readMail(user: User): Step | undefined {
    if (this.server.mailUrl === undefined) return undefined;
    const step = this.probe({
      user,
      method: 'GET',
      target: [`/messages?to=${encodeText(user.email)}`],
      isMailbox: true,
    });
    if (!Array.isArray(step.data) || step.data.length === 0) return undefined;
    this.steps.push(step);
    return step;
  }
}

export function hasSucceeded({ reply: { status, headers }, data, operation }: Step): boolean {
  const { success, ok, error, errors } = isObject(data) ? data : { success: true };
  // Some applications send these fields empty with every response.
  const hasError = [error, errors].some((one) =>
    typeof one === 'object' ? Object.keys(one ?? {}).length > 0 : one,
  );
  if (success === false || ok === false || hasError) return false;
  const asksForLogin = headers.some(
    ([name, value]) => name === 'location' && /log-?in|sign-?in/i.test(value),
  );
  return (
    (status >= 200 && status < 300) || ((status === 302 || status === 303) && !(operation && asksForLogin))
  );
}

/** Does what the script's `send` does. */
function parseReply({ body, headers }: Reply): unknown {
  try {
    return JSON.parse(body.replace(LONG_INTEGER, '"$&"'));
  } catch {
    const id = findHeader(headers, /^location$/)
      ?.match(/[^/]+/g)
      ?.pop();
    return id && { id };
  }
}
