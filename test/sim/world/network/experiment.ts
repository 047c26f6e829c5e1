import { tick } from '../../../../src/base/model/time.ts';
import type { LatencyShape } from '../../../../src/sim/acts/latency-shape.ts';
import type { LinkFault, LinkSet } from '../../../../src/sim/acts/link-fault.ts';
import { Network } from '../../../../src/sim/world/network/network.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';
import { ratio } from '../../../base/lib/make-ratio.ts';
import { createMessage, type Fate, FateRecorder } from './wire.ts';

export const HOSTS = 5;
export const ONE_TICK: LatencyShape = { kind: 'uniform', min: 1, max: 1 };
export const EVERY_LINK: LinkSet = {};

export interface Sending {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly label: number;
}

/** A fault that is active from the start of tick `at` to the start of tick `until`. */
export interface Installation {
  readonly fault: number;
  readonly linkFault: LinkFault;
  readonly at?: number;
  readonly until?: number;
}

interface Experiment {
  readonly seed: number;
  readonly latency?: LatencyShape;
  readonly faults: readonly Installation[];
  /** In order of time. */
  readonly sendings: readonly Sending[];
  /** The share of packets that are lost on all links, in percent. */
  readonly lossPercent?: number;
}

/** Simulates an experiment until its last packet is sent and its last fault has ended. */
export function simulateNetwork(experiment: Experiment): readonly Fate[] {
  const { seed, latency = ONE_TICK, faults, sendings, lossPercent = 0 } = experiment;
  const network = new Network(new RandomStreams(seed), latency, HOSTS);
  network.setLoss(ratio(lossPercent, 100));
  const notebook = new FateRecorder();
  const end = Math.max(0, ...sendings.map(({ at }) => at), ...faults.map(({ until }) => until ?? 0));
  for (let now = 0; now <= end; now += 1) {
    for (const { fault, linkFault, at = 0 } of faults) if (at === now) network.installFault(fault, linkFault);
    for (const { fault, until } of faults) if (until === now) network.removeFault(fault, tick(now), notebook);
    for (const { at, from, to, label } of sendings)
      if (at === now) network.send(from, to, tick(now), createMessage(label), notebook);
  }
  return notebook.fates;
}

export function selectFates(label: number, fates: readonly Fate[]): readonly Fate[] {
  return fates.filter((fate) => fate.label === label);
}

/** `count` packets on the link 1 → 2, one in each tick from 0, labelled by their ticks. */
export function createStream(count: number): readonly Sending[] {
  return Array.from({ length: count }, (_, at) => ({ at, from: 1, to: 2, label: at }));
}
