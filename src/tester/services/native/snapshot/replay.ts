/**
 * Answers the simulator from the logs of snapshots, for as long as a run asks a host what an earlier run has asked.
 *
 * The simulator is never saved. It runs its own half again, which is cheap, and each request is compared with the log.
 * At the first one that no log has, the host becomes real: it is restored from the latest snapshot that the run has
 * passed, or else started anew, and is then given the requests since.
 */

import { toShortage } from '../../../../systems/process/shortage.ts';
import type { SnapshotPoint } from '../../kernel/program.ts';
import { describeCrash } from '../describe-end.ts';
import { HostFolder } from '../host-folder.ts';
import { RealHost } from '../real-host.ts';
import type { TracerReply } from '../tracer-reply.ts';
import { type Exchange, type HostRequest, isSameRequest, isSameResult, measureExchange } from './exchange.ts';
import {
  type HostSnapshots,
  isFolderInUse,
  limitSnapshots,
  releaseFolder,
  type SavedProgram,
  type Snapshot,
  users,
} from './host-snapshots.ts';

/** Beyond this a run is no longer logged, and so cannot be saved. */
const MAX_LOG_BYTES = 256 * 1024 * 1024;
/** A search may try a few scenarios with another set-up. More than this in a row, and saving is wasted. */
const MAX_MISSES = 16;

let snapshotCount = 0;

export class Replay {
  readonly #onDivergence: (reason: string) => void;
  /** Undefined while nothing is logged. */
  #snapshots: HostSnapshots | undefined;
  #log: Exchange[] = [];
  /** For each exchange of the log, the function that executes its request. */
  #actions: ((host: RealHost) => unknown)[] = [];
  #logBytes = 0;
  /** Without another snapshot to come, the log is only needed until the host is real. */
  #maySave = true;
  /** The snapshots whose logs begin with the log of this run. Empty once the host is real. */
  #candidates: readonly Snapshot[];
  #base: Snapshot | undefined;
  #host: RealHost | undefined;

  constructor(snapshots: HostSnapshots | undefined, onDivergence: (reason: string) => void) {
    this.#snapshots = snapshots?.hasGivenUp === false ? snapshots : undefined;
    this.#candidates = this.#snapshots?.all ?? [];
    this.#onDivergence = onDivergence;
    if (this.#snapshots !== undefined) users.add(this);
  }

  /** The latest snapshot with a program that the run has passed, until the host is real. */
  get base(): Snapshot | undefined {
    return this.#base;
  }

  get folder(): HostFolder | undefined {
    return this.#host?.folder;
  }

  /** What is done with it directly is not logged, so it must change nothing. */
  getRealHost(): RealHost {
    return this.#host ?? this.#becomeReal();
  }

  call<Result>(request: HostRequest, action: (host: RealHost) => Result): Result {
    const logged = this.#follow(request);
    const result = logged === undefined ? this.#execute(action) : (logged.result as Result);
    if (this.#snapshots === undefined) return result;
    const exchange = logged ?? { request, result, sizeBytes: measureExchange(request, result) };
    this.#log.push(exchange);
    this.#actions.push(action);
    this.#logBytes += exchange.sizeBytes;
    if (logged === undefined && (!this.#maySave || this.#logBytes > MAX_LOG_BYTES)) this.#stopLogging();
    return result;
  }

  save(point: SnapshotPoint): void {
    const snapshots = this.#snapshots;
    this.#maySave = point !== 'set-up-only';
    if (snapshots === undefined || snapshots.hasGivenUp || (point === 'later' && !snapshots.savesLater))
      return;
    const isSaved = this.#candidates.some(({ log }) => log.length === this.#log.length);
    if (point !== 'later')
      snapshots.missCount = isSaved || this.#host === undefined ? 0 : snapshots.missCount + 1;
    if (isSaved) return;
    if (snapshots.missCount > MAX_MISSES)
      return snapshots.giveUp(
        'its set-up differs from run to run; keep what varies, such as `env` and `files`, out of the set-up',
      );
    const host = this.getRealHost();
    // It may just have diverged.
    if (snapshots.hasGivenUp) return;
    const refusal = this.#addSnapshot(snapshots, host);
    if (refusal !== undefined && point !== 'later') snapshots.giveUp(refusal);
    limitSnapshots();
  }

  /** Idempotent. */
  end(): void {
    if (this.#base !== undefined) this.#snapshots?.markUsed(this.#base);
    this.#leaveHost();
    this.#stopLogging();
    this.#candidates = [];
    this.#base = undefined;
    users.delete(this);
  }

  /** Unless it is converted here, a shortage is taken for an error of the program. */
  #execute<Result>(action: (host: RealHost) => Result): Result {
    try {
      return action(this.getRealHost());
    } catch (error) {
      throw toShortage(error);
    }
  }

  /** Returns the exchange of a snapshot that continues the log with this request. */
  #follow(request: HostRequest): Exchange | undefined {
    const position = this.#log.length;
    let found: Exchange | undefined;
    for (const { log } of this.#candidates) {
      const next = log[position];
      if (found === undefined && next !== undefined && isSameRequest(next.request, request)) found = next;
    }
    if (found === undefined) return undefined;
    // Only snapshots that descend from one execution share an exchange, and so agree on all results.
    if (this.#candidates.length > 1)
      this.#candidates = this.#candidates.filter(({ log }) => log[position] === found);
    for (const snapshot of this.#candidates) {
      if (snapshot.log.length !== position + 1) continue;
      // The set-up is the hardest to replace. Of later snapshots, only the last that a run passes is of use to it.
      if (this.#base === undefined || snapshot.program === undefined) this.#snapshots?.markUsed(snapshot);
      if (snapshot.program !== undefined) this.#base = snapshot;
    }
    return found;
  }

  #becomeReal(): RealHost {
    const base = this.#base;
    if (base !== undefined) this.#snapshots?.markUsed(base);
    const restored = base?.program && this.#restore(base, base.program);
    const host = restored ?? new RealHost(new HostFolder());
    this.#host = host;
    this.#base = undefined;
    this.#candidates = [];
    let hasRepeated = true;
    for (let position = (restored && base?.log.length) ?? 0; position < this.#log.length; position += 1) {
      const [exchange, action] = [this.#log[position], this.#actions[position]];
      if (exchange !== undefined && action !== undefined && !isSameResult(exchange, action(host)))
        hasRepeated = false;
    }
    if (!hasRepeated) this.#reportDivergence();
    return host;
  }

  #restore(snapshot: Snapshot, saved: SavedProgram): RealHost | undefined {
    // Another simulation of this process may be running on it.
    if (this.#snapshots?.all.includes(snapshot) !== true || isFolderInUse(saved.folder)) return undefined;
    const reply = saved.tracer.restore(saved.snapshotNumber);
    if (reply.kind !== 'done') return void this.#snapshots.giveUp(describeFailure(reply));
    const lines = reply.output.toString().split('\n');
    const renumbered = new Map(lines.map((line) => line.split(' ').map(Number) as [number, number]));
    const host = new RealHost(saved.folder, saved.inodeIds.copy(renumbered));
    host.programs.set(saved.programNumber, saved.tracer);
    return host;
  }

  /** Returns why the host cannot be saved, if so. */
  #addSnapshot(snapshots: HostSnapshots, host: RealHost): string | undefined {
    const [alive, ...others] = host.programs;
    const log = [...this.#log];
    if (others.length > 0)
      return 'it has more than one command running; use a `ready` command that leaves nothing running';
    if (alive === undefined)
      return void snapshots.add({ log, program: undefined, sizeBytes: this.#logBytes });
    const [programNumber, tracer] = alive;
    snapshotCount += 1;
    const reply = tracer.save(snapshotCount);
    if (reply.kind === 'refused') return describeFailure(reply);
    if (reply.kind === 'done') {
      const { folder, inodeIds } = host;
      const program = { tracer, snapshotNumber: snapshotCount, programNumber, folder, inodeIds };
      this.#base = { log, program, sizeBytes: this.#logBytes + reply.detail };
      this.#candidates = [this.#base];
      snapshots.add(this.#base);
    } else {
      snapshots.savesLater = false;
      for (const lost of snapshots.all) if (lost.program?.tracer === tracer) snapshots.drop(lost);
    }
    // Saved or lost, the program is gone. This run goes on as a later one would.
    this.#leaveHost();
    return reply.kind === 'done' ? undefined : describeFailure(reply);
  }

  #leaveHost(): void {
    const host = this.#host;
    if (host === undefined) return;
    for (const program of host.programs.values()) program.kill();
    this.#host = undefined;
    releaseFolder(host.folder);
  }

  #stopLogging(): void {
    this.#snapshots = undefined;
    this.#log = [];
    this.#actions = [];
  }

  #reportDivergence(): void {
    const reason = 'it did not do the same when it was given the same input again';
    this.#snapshots?.giveUp(
      `${reason}; check whether it reads files that change outside of the run, or use --no-snapshot`,
    );
    this.#onDivergence(`${reason}, so this run mixes two executions; run it with --no-snapshot`);
  }
}

function describeFailure(reply: TracerReply): string {
  if (reply.kind === 'tracer-crashed') return describeCrash(reply);
  return reply.output.length === 0
    ? 'its tracer has ended; if the machine is short of memory, lower --workers or ORRERY_SNAPSHOT_MB'
    : reply.output.toString();
}
