import type { AtomicKind, AtomicRequest, AtomicResult, RevisedValue } from '../../base/model/transaction.ts';
import type { Attempt, Connections } from '../client/connections.ts';

/** The fields of all responses of transactions and locks. */
interface Body {
  readonly outcome?: string;
  readonly read?: Readonly<Record<string, Entry | null>>;
  readonly rev: string | null;
  readonly check: unknown;
  readonly token: number;
  readonly lock: {
    readonly name: string;
    readonly holder: string;
    readonly token: number;
    readonly ttl_ms: number;
  };
  readonly backup: string;
  readonly entries: readonly (Entry & { readonly key: string })[];
  readonly cursor?: string;
}
type Entry = { readonly value: unknown; readonly rev: string };

/** A request as HTTP, and the results that the statuses 200 and 409 stand for. */
interface Translation<Kind extends AtomicKind> extends Partial<Pick<Attempt, 'headers'>> {
  readonly body?: object;
  readonly method: string;
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly succeeded: (body: Body) => AtomicResult<Kind>;
  readonly refused: (body: Body) => AtomicResult<Kind>;
}

const toValue = ({ value, rev }: Entry): RevisedValue => ({ value: JSON.stringify(value), rev });
const getLockPath = (name: string) => `/locks/${encodeURIComponent(name)}`;

const translateChange =
  (method: string) =>
  ({ name, token }: AtomicRequest<'release'>) => ({
    method,
    path: getLockPath(name),
    query: { token: String(token) },
    succeeded: () => ({ kind: 'done' }) as const,
    refused: () => ({ kind: 'not-holder' }) as const,
  });

/** Of the requests that workloads send. */
const TRANSLATIONS: { readonly [Kind in AtomicKind]?: (request: AtomicRequest<Kind>) => Translation<Kind> } =
  {
    transact: ({ transaction: { checks, reads, writes }, token }) => ({
      method: 'POST',
      path: '/txn',
      headers:
        token === undefined
          ? {}
          : { 'idempotency-key': token.id, 'idempotency-repeated': String(token.attempt !== 'first') },
      body: {
        check: checks,
        read: reads,
        put: writes.flatMap(({ key, value, ttl }) =>
          value === null ? [] : [{ key, value: JSON.parse(value), ttl_ms: ttl }],
        ),
        delete: writes.flatMap(({ key, value }) => (value === null ? [key] : [])),
      },
      succeeded: ({ read, rev }) => ({
        kind: 'committed',
        rev,
        reads: read && reads.map((key) => (read[key] ? toValue(read[key]) : null)),
      }),
      refused: ({ check }) => ({
        kind: 'conflict',
        check: checks.findIndex((candidate) => JSON.stringify(candidate) === JSON.stringify(check)),
      }),
    }),
    backup: ({ backup, after = '', limit }) => ({
      method: 'POST',
      path: '/txn/backup',
      query: {
        limit: String(limit),
        ...(backup !== undefined && { backup, cursor: Buffer.from(after).toString('base64url') }),
      },
      succeeded: (body) => ({
        kind: 'page',
        backup: body.backup,
        entries: body.entries.map((entry) => ({ key: entry.key, ...toValue(entry) })),
        next: body.cursor && Buffer.from(body.cursor, 'base64url').toString(),
      }),
      refused: () => ({ kind: 'interrupted' }),
    }),
    acquire: ({ name, holder, value, ttl, wait, id }) => ({
      method: 'POST',
      path: getLockPath(name),
      headers: { 'idempotency-key': id },
      body: { holder, value: JSON.parse(value), ttl_ms: ttl, wait_ms: wait },
      succeeded: ({ token }) => ({ kind: 'granted', token }),
      refused: ({ lock }) => ({ kind: 'held', lock: { ...lock, value, ttl: lock.ttl_ms } }),
    }),
    renew: translateChange('PUT'),
    release: translateChange('DELETE'),
  };

/** Sends a request of transactions or locks to one node, once, and translates the response back. */
export async function sendAtomic<Kind extends AtomicKind>(
  connections: Connections,
  { address, timeoutMs }: { readonly address: string; readonly timeoutMs: number },
  kind: Kind,
  request: AtomicRequest<Kind>,
): Promise<AtomicResult<Kind>> {
  const translation = TRANSLATIONS[kind]?.(request);
  if (translation === undefined) throw new Error(`${kind} is not part of torture`);
  const { method, path, query, headers = {}, body, succeeded, refused } = translation;
  // A little less than the client waits, so that it gets to see `failed` too.
  const parameters = new URLSearchParams({ ...query, timeout_ms: String(Math.ceil((timeoutMs * 3) / 4)) });
  const deadline = performance.now() + timeoutMs;
  const result = await connections.send({
    method,
    address,
    path: `${path}?${parameters}`,
    headers,
    body: JSON.stringify(body),
    deadline,
  });
  if (result.kind !== 'answered') return { kind: result.kind === 'not-sent' ? 'failed' : 'unknown' };
  const fields = result.answer.body as Body;
  if (result.answer.status === 200) return succeeded(fields);
  if (result.answer.status === 409) return refused(fields);
  // Any other status says nothing about the request, so the checkers must allow either outcome.
  return { kind: result.answer.status === 503 && fields.outcome !== 'unknown' ? 'failed' : 'unknown' };
}
