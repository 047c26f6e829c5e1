import type { Key, NodeId, RequestId } from '../../base/model/ids.ts';
import type { Operation, OperationResult } from '../../base/model/operation.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { compareVersion, type Version } from '../../base/model/version.ts';
import { addToList } from '../../check/collections.ts';
import type { StoreView } from '../../sim/world/hosted-node.ts';
import type { Note } from '../node/note.ts';
import type { Settings } from '../node/settings.ts';
import type { StateViolation } from './run-facts.ts';
import type { Survey } from './survey.ts';

type SurveyedNode = StoreView<StoredRecord>;
type OperationNote = Extract<Note, { readonly kind: 'operation-judged' | 'operation-decided' }>;

/** A replica's claim that it has stored a client's write. */
interface Acknowledgement {
  readonly replica: SurveyedNode;
  readonly tick: number;
  readonly request: RequestId;
  readonly operation: Operation;
  readonly version: Version;
  /** The value that the client has sent, whatever the node has logged. */
  readonly value: string | null;
  /** Set once the replica has said that it gave the key up. */
  isReleased?: true;
}

/** Compares what the nodes log with what they store and reply. It assumes that no node restarts. */
export class WriteAudit {
  readonly #violations: StateViolation[] = [];
  readonly #operations = new Map<RequestId, Operation>();
  readonly #decisions = new Map<RequestId, readonly [OperationNote, coordinator: SurveyedNode]>();
  readonly #replies = new Map<RequestId, OperationResult>();
  readonly #acknowledgements = new Map<Key, Acknowledgement[]>();
  /** An eviction can come between storing a write and acknowledging it. */
  readonly #evictedKeys = new Set<Key>();
  readonly #acknowledgesDurable: boolean;

  constructor({ acknowledgeDurable }: Pick<Settings, 'acknowledgeDurable'>) {
    this.#acknowledgesDurable = acknowledgeDurable;
  }

  addRequest(request: RequestId, operation: Operation): void {
    this.#operations.set(request, operation);
  }

  addReply(request: RequestId, outcome: OperationResult): void {
    this.#replies.set(request, outcome);
  }

  addNote(note: Note, node: SurveyedNode, tick: number): void {
    if (note.kind === 'operation-decided') this.#decisions.set(note.request, [note, node]);
    else if (note.kind === 'operation-judged') this.#addReplicaResult(note, node, tick);
    else if (note.kind === 'record-evicted') this.#evictedKeys.add(note.key);
    else if (
      note.kind === 'record-dropped' ||
      note.kind === 'tombstone-purged' ||
      note.kind === 'value-refuted'
    )
      this.#release(note.key, node.id);
  }

  listViolations({ nodes, copies }: Survey<StoredRecord>): readonly StateViolation[] {
    const violations = [...this.#violations];
    const running = new Set(nodes);
    for (const [key, acknowledgements] of this.#acknowledgements)
      for (const acknowledgement of acknowledgements) {
        const { replica, isReleased, version, value } = acknowledgement;
        const why =
          running.has(replica) && !isReleased && this.#explainIfMissing(acknowledgement, 'ends with');
        if (why) violations.push({ kind: 'a replica has lost a write that it stored', why });
        for (const { holder, record } of copies.get(key) ?? [])
          if (record.value !== value && compareVersion(record.version, version) === 0)
            violations.push({
              kind: 'a copy differs from what the client wrote',
              why: `node ${holder.id} holds ${formatRecord(record)} for ${key}, but that version is ${formatRecord(acknowledgement)}`,
            });
      }
    return [...violations, ...this.#listWrongReplies(running), ...this.#listDeniedWrites()];
  }

  #addReplicaResult(
    { request, verb, success, version }: OperationNote,
    replica: SurveyedNode,
    tick: number,
  ): void {
    const operation = this.#operations.get(request);
    if (!success || verb === 'read' || version === undefined || operation === undefined) return;
    const value = 'value' in operation ? operation.value : null;
    const acknowledgement = { replica, tick, request, operation, version, value };
    const why = this.#acknowledgesDurable ? this.#explainIfMissing(acknowledgement, 'held') : undefined;
    if (why === undefined) addToList(this.#acknowledgements, operation.key, acknowledgement);
    else this.#violations.push({ kind: 'a replica has not stored what it acknowledged', why });
  }

  #release(key: Key, node: NodeId): void {
    for (const acknowledgement of this.#acknowledgements.get(key) ?? [])
      if (acknowledgement.replica.id === node) acknowledgement.isReleased = true;
  }

  #explainIfMissing(write: Acknowledgement, verb: 'held' | 'ends with'): string | undefined {
    const { replica, tick, operation, version, value } = write;
    const record = replica.getRecord(operation.key);
    if (record === undefined && this.#isDeletedSince(write)) return undefined;
    const order = record === undefined ? -1 : compareVersion(record.version, version);
    const hasValue = record?.value === value;
    if (order > 0 || (order === 0 && hasValue) || this.#evictedKeys.has(operation.key)) return undefined;
    const held = hasValue ? 'an older version' : `${formatRecord(record)} instead of ${formatRecord(write)}`;
    return `node ${replica.id} acknowledged the ${operation.kind} of ${operation.key} at tick ${tick}, but ${verb} ${held}`;
  }

  /** A delete may erase the entry, instead of leaving a tombstone. */
  #isDeletedSince(write: Acknowledgement): boolean {
    return [write, ...(this.#acknowledgements.get(write.operation.key) ?? [])].some(
      ({ value, version }) => value === null && compareVersion(version, write.version) >= 0,
    );
  }

  /** A write that a replica has stored may still be read, so its client must be told `ok` or `unknown`. */
  #listDeniedWrites(): readonly StateViolation[] {
    return [...this.#acknowledgements.values()]
      .flat()
      .filter(({ request }) => this.#replies.get(request)?.kind === 'failed')
      .map(({ replica, tick, operation }) => ({
        kind: 'a stored write is answered as failed',
        why: `node ${replica.id} stored the ${operation.kind} of ${operation.key} at tick ${tick}, but the client was told that it had no effect`,
      }));
  }

  /** Points count the coordinator's line in the log, which says nothing of what the client got. */
  *#listWrongReplies(running: ReadonlySet<SurveyedNode>): Iterable<StateViolation> {
    for (const [request, [{ verb, key, success, value }, coordinator]] of this.#decisions) {
      const reply = this.#replies.get(request);
      const isRight = reply?.kind === 'ok' ? success && (verb !== 'read' || reply.value === value) : !success;
      // A coordinator may crash between its line and its reply.
      if (reply === undefined ? !running.has(coordinator) : isRight) continue;
      const logged = success && verb === 'read' ? `'${value}'` : success ? 'a success' : 'a failure';
      const replied =
        reply?.kind === 'ok' && verb === 'read' ? `'${reply.value}'` : (reply?.kind ?? 'no reply');
      const why = `the coordinator logged ${logged} for the ${verb} of ${key}, but the client got ${replied}`;
      yield { kind: 'a reply differs from the log', why };
    }
  }
}

export function formatRecord(record: Pick<StoredRecord, 'value'> | undefined): string {
  if (record === undefined) return 'no record';
  return record.value === null ? 'a tombstone' : `'${record.value}'`;
}
