/** Plays the scripts of a run. Each choice becomes an ordinary act, so a scenario that lists the acts has the same digest. */

import { must } from '../../base/lib/assert.ts';
import type { Improviser, Played } from '../../runner/run/improviser.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { LeaderFinder, SecretMasks } from '../../sim/world/simulation-options.ts';
import type { CrashPoint, RareWork, Scripts } from '../plan/rounds/scripts.ts';
import { findScripts } from '../plan/scenario.ts';
import { ActLog } from './act-log.ts';
import { ExtraClient } from './client.ts';
import { Context, type Ticks } from './context.ts';
import { CrashPointWatch } from './crash-point-watch.ts';
import type { Stage } from './generator.ts';
import type { Moment } from './moments.ts';
import { Nemesis, type Outage } from './nemesis.ts';
import { startScripts } from './start-scripts.ts';

declare module '../../runner/run/improviser.ts' {
  interface Played {
    readonly outages?: readonly Outage[];
    /** The kinds of moments at which a fault could have been aimed. */
    readonly moments?: readonly Moment[];
    readonly hits?: Hits;
  }
}

export interface Hits {
  /** The hosts on which a fault has taken effect. */
  readonly hitHosts?: readonly number[] | undefined;
  /** How often another host has acknowledged a write while the leader was cut off. Absent if the workload shows no write. */
  readonly takeovers?: number | undefined;
  /** Only for a run that has tried crash points. */
  readonly crashPoints?: readonly CrashPoint[];
  readonly mappedFiles?: readonly string[];
  readonly hasShutDown?: boolean;
  /** Only for a run around an action or a timer. One without a `kind` has only listed the points. */
  readonly rare?: RareHits | undefined;
}

interface RareHits {
  readonly kind?: RareWork['kind'];
  readonly points: readonly CrashPoint[];
  readonly unrepeated?: readonly string[];
  readonly lacksActionInOutage?: boolean;
}

export function withScripts(scenario: Scenario, scripts: Scripts | undefined): Scenario {
  return { ...scenario, roundLimits: { ...must(scenario.roundLimits, 'rounds'), scripts } };
}

export class Interpreter implements Stage, Improviser {
  readonly context: Context;
  readonly nemesis: Nemesis;
  readonly client: ExtraClient;
  readonly crashPoints: CrashPointWatch;
  readonly #log: ActLog;
  readonly #running: readonly Ticks[];
  readonly #healTick: number;

  constructor(scenario: Scenario, masks?: SecretMasks) {
    const scripts = must(findScripts(scenario), 'scripts');
    this.#log = new ActLog(scenario.acts);
    this.#healTick = must(scenario.heal, 'a heal').at;
    this.context = new Context(scenario, scripts.aimed && masks);
    this.nemesis = new Nemesis(this.context, this.#log);
    this.client = new ExtraClient(this.context, this.#log, scripts.senders);
    this.crashPoints = new CrashPointWatch(this.context, this.nemesis, scripts);
    this.#running = startScripts(this, scripts);
  }

  get played(): Played {
    const { scenario, aimedMoments, hitHosts, lastWrite, takeoverCount } = this.context;
    const acts = [...scenario.acts, ...this.#log.acts.filter((act) => !this.#log.idle.has(act))];
    const { points, mappedFiles, hasShutDown, isContinued } = this.crashPoints;
    const triesPoints = findScripts(scenario)?.rounds.some(({ play }) => play === 'crash-points');
    const tried = triesPoints && {
      crashPoints: [...points.values()],
      mappedFiles: [...mappedFiles],
      hasShutDown,
    };
    const work = findScripts(scenario)?.row?.rare;
    const rare = work && {
      ...(isContinued && { kind: work.kind }),
      points: this.crashPoints.listRarePoints(),
      unrepeated: this.crashPoints.unrepeated,
      lacksActionInOutage: this.context.lacksActionInOutage,
    };
    return {
      scenario: withScripts({ ...scenario, acts: acts.sort((a, b) => a.at - b.at) }, undefined),
      outages: this.nemesis.outages,
      moments: [...aimedMoments.values()],
      hits: {
        hitHosts: [...hitHosts],
        takeovers: lastWrite && takeoverCount,
        ...tried,
        ...(rare && { rare }),
      },
    };
  }

  /** The set-up may come from a snapshot, so nothing may depend on its events. */
  observe(recorder: Recorder): void {
    const { context, crashPoints } = this;
    const isPlaying = (): boolean => context.tick >= 0 && context.tick < this.#healTick - 1;
    recorder.listen((event) => isPlaying() && context.addEvent(event));
    recorder.observe({
      record: (event) => {
        context.watch.record(event);
        if (event.kind === 'exit')
          crashPoints.stopping = crashPoints.stopping.filter((host) => host !== event.host);
      },
      disks: context.watch.disks,
      onListen: (host, port) => {
        if (port === (context.scenario.hosts[host - 1]?.process?.port ?? port))
          context.listenTicks.set(host, context.tick);
      },
      onCrashPoint: (host, point) => isPlaying() && crashPoints.addPass(host, point),
      onPowerFailure: (host, loss) => crashPoints.losses.set(host, loss),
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
