import type { Key } from '../../base/model/ids.ts';
import { addToList } from '../../check/collections.ts';
import type { StateClue } from '../../scenario/own-node.ts';
import type { StoreView } from '../../sim/world/hosted-node.ts';
import type { ClientWrite, WriteHistory } from '../checks/write-history.ts';
import { formatNodes } from '../facts/ring-audit.ts';
import type { StateViolation } from '../facts/run-facts.ts';
import type { Survey } from '../facts/survey.ts';
import { formatRecord } from '../facts/write-audit.ts';

/** A replica's claim that it has stored a client's write. */
interface Acknowledgement {
  readonly replica: StoreView;
  readonly write: ClientWrite;
  readonly tick: number;
}

/** Compares the values that own nodes hold with what clients have written. A tombstone equals a missing entry. */
export class ValueAudit {
  readonly #history: WriteHistory;
  readonly #acknowledgements: Acknowledgement[] = [];
  readonly #replicasByWrite = new Map<ClientWrite, StoreView[]>();
  /** When a crash last took the only current copy of a key. */
  readonly #lossTicks = new Map<Key, number>();
  #checkedCount = 0;
  #unstored: (StateViolation & StateClue) | undefined;
  #revoked: (StateViolation & StateClue) | undefined;

  constructor(history: WriteHistory) {
    this.#history = history;
  }

  addAcknowledgement(replica: StoreView, write: ClientWrite, tick: number): void {
    this.#acknowledgements.push({ replica, write, tick });
    addToList(this.#replicasByWrite, write, replica);
  }

  addRefusal(replica: StoreView, write: ClientWrite, tick: number): void {
    if (this.#replicasByWrite.get(write)?.includes(replica))
      this.#revoked ??= {
        kind: 'a replica refuses a write that it has applied',
        key: write.key,
        tick,
        why: `node ${replica.id} applied ${formatWrite(write)}, and refused the same request at tick ${tick}; a replica has one vote for a request, also if it comes twice or times out`,
      };
  }

  /** Call this after each step, since a replica may log a write before it stores it. */
  checkAcknowledgements(): void {
    for (const { replica, write, tick } of this.#acknowledgements.slice(this.#checkedCount)) {
      const record = replica.getRecord(write.key);
      const value = record?.value ?? null;
      if (value === write.value || this.#history.findLastTick(write.key, value) >= write.beginTick) continue;
      this.#unstored ??= {
        kind: 'a replica has not stored what it acknowledged',
        tick,
        key: write.key,
        why: `node ${replica.id} reported success at tick ${tick} for ${formatWrite(write)}, but then held ${formatRecord(record)}`,
      };
    }
    this.#checkedCount = this.#acknowledgements.length;
  }

  addCrash(crashed: StoreView, survivors: readonly StoreView[], tick: number): void {
    for (const key of crashed.allKeys()) {
      const value = crashed.getRecord(key)?.value ?? null;
      const isSaved = survivors.some((node) => node.getRecord(key)?.value === value);
      if (!isSaved && this.#history.isCurrent(key, value)) this.#lossTicks.set(key, tick);
    }
  }

  /** Returns the violations that no repair could undo. */
  listViolations({ copies }: Survey): readonly ((StateViolation & StateClue) | undefined)[] {
    const denied = this.#acknowledgements.find(({ write }) => write.endTick === -Infinity);
    const invented = [...copies].flatMap(([key, held]) =>
      held
        .filter(
          ({ record: { value } }) => value !== null && this.#history.findLastTick(key, value) === -Infinity,
        )
        .map(({ holder, record }) => ({
          kind: 'a copy differs from what the client wrote',
          key,
          why: `node ${holder.id} holds ${formatRecord(record)} for ${key}, ${this.#history.isWritten(key, record.value) ? 'although the client was told that this write had no effect' : 'which no client wrote'}`,
        })),
    );
    if (denied === undefined) return [this.#unstored, this.#revoked, ...invented];
    const why = `node ${denied.replica.id} stored ${formatWrite(denied.write)}, but the client was told that it had no effect; unless all replicas refuse a write, reply unknown`;
    return [
      this.#unstored,
      this.#revoked,
      { kind: 'a stored write is answered as failed', why, key: denied.write.key, tick: denied.tick },
    ];
  }

  /** Checks a key in a settled ring, in which all nodes name the same replicas. */
  findWrongCopy(key: Key, { nodes, copies }: Survey): StateViolation | undefined {
    const replicas = nodes[0]?.getReplicas(key) ?? [];
    const held = (copies.get(key) ?? []).filter(({ record }) => record.value !== null);
    const getValue = (node: number): string | null =>
      held.find(({ holder }) => holder.id === node)?.record.value ?? null;
    const formatCopy = (node: number): string =>
      `node ${node} has ${getValue(node) === null ? 'no copy' : `'${getValue(node)}'`}`;
    const report = (kind: string, but: string): StateViolation => ({
      kind,
      key,
      why: `${key} belongs on ${formatNodes(replicas)}, but at the end ${but}`,
    });
    for (const replica of replicas) {
      const missed = this.#history.listNewerWrites(key, getValue(replica)).at(-1);
      if (missed === undefined || missed.beginTick <= (this.#lossTicks.get(key) ?? -1)) continue;
      const since = `although ${formatWrite(missed)} succeeded`;
      if (held.length === 0) return report('a write is lost without a crash', `no node has a copy, ${since}`);
      const staleKind = missed.value === null ? 'a deleted key has a value' : 'a replica keeps a stale copy';
      return report(
        getValue(replica) === null ? 'a replica lacks its copy' : staleKind,
        `${formatCopy(replica)}, ${since}`,
      );
    }
    const [primary = 0] = replicas;
    const differing = replicas.find((replica) => getValue(replica) !== getValue(primary));
    if (differing !== undefined)
      return report(
        'the replicas end with different values',
        `${formatCopy(primary)} and ${formatCopy(differing)}`,
      );
    const surplus = held.find(({ holder }) => !replicas.includes(holder.id));
    return (
      surplus && report('a key is kept on the wrong node', `node ${surplus.holder.id} still holds it too`)
    );
  }
}

function formatWrite({ kind, key, value, beginTick }: ClientWrite): string {
  return `the ${kind} of ${key}${value === null ? '' : ` with '${value}'`} from tick ${beginTick}`;
}
