/** Plays the scripts of a run. Each choice becomes an ordinary act, so a scenario that lists the acts has the same digest. */

import { must } from '../../base/lib/assert.ts';
import type { Act } from '../scenario/act.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { LeaderFinder } from '../world/simulation-options.ts';
import { ActLog } from './act-log.ts';
import { ExtraClient, type Senders } from './client.ts';
import { Context, type Ticks } from './context.ts';
import { type CrashPoint, CrashPointWatch } from './crash-point-watch.ts';
import type { Round, Stage } from './generator.ts';
import type { SecretMasks } from './moments.ts';
import { Nemesis } from './nemesis.ts';

/** The value of `RoundLimits.scripts`. */
export interface Scripts {
  /** They run side by side, in this order within a tick. */
  readonly start: (stage: Stage) => readonly Ticks[];
  readonly senders: Senders;
  readonly rounds?: readonly Round[];
  readonly crashPoints?: readonly CrashPoint[] | undefined;
  readonly masks?: SecretMasks;
}

/** A store that its baseline could not start gets no faults. */
export function findScripts({ roundLimits, baseline }: Scenario): Scripts | undefined {
  return baseline?.obstacle === undefined ? (roundLimits?.scripts as Scripts | undefined) : undefined;
}

export function withScripts(scenario: Scenario, scripts: Scripts | undefined): Scenario {
  return { ...scenario, roundLimits: { ...must(scenario.roundLimits, 'rounds'), scripts } };
}

export class Interpreter implements Stage {
  readonly context: Context;
  readonly nemesis: Nemesis;
  readonly client: ExtraClient;
  readonly crashPoints: CrashPointWatch;
  readonly #log: ActLog;
  readonly #running: readonly Ticks[];
  readonly #healTick: number;

  constructor(scenario: Scenario) {
    const { start, senders, masks, crashPoints } = must(findScripts(scenario), 'scripts');
    this.#log = new ActLog(scenario.acts);
    this.#healTick = must(scenario.heal, 'a heal').at;
    this.context = new Context(scenario, masks);
    this.nemesis = new Nemesis(this.context, this.#log);
    this.client = new ExtraClient(this.context, this.#log, senders);
    this.crashPoints = new CrashPointWatch(this.context, this.nemesis, crashPoints);
    this.#running = start(this);
  }

  /** The scenario that repeats the run so far, without any script. */
  get played(): Scenario {
    const { scenario } = this.context;
    const acts = [...scenario.acts, ...this.#log.acts.filter((act) => !this.#log.idle.has(act))];
    return withScripts({ ...scenario, acts: acts.sort((a, b) => a.at - b.at) }, undefined);
  }

  /** The set-up may come from a snapshot, so nothing may depend on its events. */
  observe(recorder: Recorder): void {
    const { context, crashPoints } = this;
    const isPlaying = (): boolean => context.tick >= 0 && context.tick < this.#healTick - 1;
    recorder.listen((event) => isPlaying() && context.addEvent(event));
    recorder.observe({
      record: (event) => context.watch.record(event),
      disks: context.watch.disks,
      onListen: (host, port) => {
        if (port === (context.scenario.hosts[host - 1]?.process?.port ?? port))
          context.listenTicks.set(host, context.tick);
      },
      onCrashPoint: (host, point) => isPlaying() && crashPoints.addPass(host, point),
      onMappedWrite: (_, path) => crashPoints.mappedFiles.add(path),
    });
  }

  readonly improvise = (tick: number, leaders?: LeaderFinder): readonly Act[] => {
    if (tick < 0 || tick >= this.#healTick) return [];
    this.context.advance(tick, leaders);
    for (const script of this.#running) script.next();
    return this.#log.takeDue(tick);
  };
}
