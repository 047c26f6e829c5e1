import { count } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Paint } from './paint.ts';

type Operation = Extract<RareEvent, { kind: 'requested' }>['operation'];
type Outcome = Extract<RareEvent, { kind: 'replied' }>['outcome'];

/** A request of the scenario, with its outcome once there is a reply. */
export interface ScenarioRequest {
  readonly request: number;
  /** The coordinator. */
  readonly node: number;
  readonly operation: Operation;
  outcome: Outcome | undefined;
  /** Unit: ticks. */
  repliedAt: number | undefined;
}

/** If more requests of one kind start in the same tick, they share a line. */
const MAX_LINES = 3;

/** Formats the requests of one kind that started in the same tick. */
export function formatRequests(requests: readonly ScenarioRequest[], paint: Paint): readonly string[] {
  if (requests.length <= MAX_LINES) return requests.map((request) => formatRequest(request, paint));
  const failed = requests.filter((request) => request.outcome?.kind !== 'ok' && !isMissingKey(request));
  const verb = requests[0]?.operation.kind ?? '';
  const head = `${verb} ${count(requests.length, 'key')}: ${requests.length - failed.length} ok`;
  if (failed.length === 0) return [head];
  const named = failed
    .slice(0, MAX_LINES)
    .map((request) => `${request.operation.key} ${formatOutcome(request, paint)}`);
  const more = failed.length > MAX_LINES ? ', …' : '';
  return [`${head}, ${failed.length} not: ${named.join(', ')}${more}`];
}

function formatRequest(request: ScenarioRequest, paint: Paint): string {
  const { operation, node, repliedAt } = request;
  const written = 'value' in operation ? ` = ${operation.value}` : '';
  const when = repliedAt === undefined ? '' : paint.faint(` (tick ${repliedAt})`);
  return `${operation.kind} ${operation.key}${written} at node ${node}: ${formatOutcome(request, paint)}${when}`;
}

function formatOutcome(request: ScenarioRequest, paint: Paint): string {
  const { operation, outcome } = request;
  if (outcome === undefined) return paint.bad('no reply');
  if (isMissingKey(request)) return 'not found';
  if (outcome.kind !== 'ok') return paint.bad(`${outcome.kind} (${outcome.reason})`);
  return operation.kind === 'read' ? `ok, ${outcome.value ?? 'nothing'}` : 'ok';
}

/** A read of a missing key has the outcome `failed`, but is not a failure. */
function isMissingKey({ operation, outcome }: ScenarioRequest): boolean {
  return operation.kind === 'read' && outcome?.kind === 'failed' && outcome.reason === 'not-found';
}
