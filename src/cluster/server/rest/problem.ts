import { formatJson } from './stored-json.ts';

/**
 * An HTTP error in the Problem Details format (RFC 9457). Route handlers throw it, and the router sends it as
 * the response. The `detail` should tell the client what to do.
 */
export class Problem extends Error {
  override readonly name = 'Problem';
  readonly status: number;
  readonly title: string;
  /** Extra response headers, as alternating names and values. */
  readonly headers: readonly string[];

  constructor(status: number, title: string, detail: string, headers: readonly string[] = []) {
    super(detail);
    this.status = status;
    this.title = title;
    this.headers = headers;
  }

  /** `unknown` if the request may have had an effect, or may still have one. */
  get outcome(): 'failed' | 'unknown' {
    return 'failed';
  }

  get body(): string {
    const { status, title, message } = this;
    return JSON.stringify({ type: 'about:blank', title, status, detail: message });
  }
}

/** A `Problem` whose body has more fields (RFC 9457, §3.2). */
export class DetailedProblem extends Problem {
  readonly fields: Readonly<Record<string, unknown>>;

  constructor(status: number, title: string, detail: string, fields: Readonly<Record<string, unknown>>) {
    super(status, title, detail);
    this.fields = fields;
  }

  override get outcome(): 'failed' | 'unknown' {
    return this.fields['outcome'] === 'unknown' ? 'unknown' : 'failed';
  }

  override get body(): string {
    return formatJson({ ...(JSON.parse(super.body) as object), ...this.fields });
  }
}

/** Creates a 405 error that lists the `allowed` methods. */
export const methodNotAllowed = (method: string, allowed: readonly string[]): Problem =>
  new Problem(405, 'No such method', `${method} is not possible here; allowed: ${allowed.join(', ')}`, [
    'allow',
    allowed.join(', '),
  ]);

/** Creates a 503 error for a request that may have had an effect, or may still have one. */
export const unknownOutcome = (title: string, detail: string): Problem =>
  new DetailedProblem(503, title, detail, { outcome: 'unknown' });

/** Runs a step of a write. If it is a retry, a node that cannot serve it says nothing about the earlier attempts. */
export function tryWrite(isRetry: boolean, step: () => void): void {
  try {
    step();
  } catch (error) {
    if (!isRetry || !(error instanceof Problem) || error.status < 500) throw error;
    throw doubtRefusal(error);
  }
}

/** Returns the refusal of an attempt as it must be put if an earlier one may have happened. */
export function doubtRefusal({ status, title, message }: Problem): Problem {
  const detail = `an earlier attempt may have happened. For this one, ${message}`;
  return new DetailedProblem(status, title, detail, { outcome: 'unknown' });
}

export const badRequest = (detail: string): Problem => new Problem(400, 'Bad request', detail);
