import type { Scenario } from '../../scenario/scenario.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { World } from '../../sim/world/world.ts';
import { StoreHosting } from '../simulated/store-hosting.ts';
import type { StoreNode } from '../simulated/store-node.ts';
import { BuiltInObserver } from './built-in-observer.ts';

/** Runs the built-in store with an observer, so that whoever has the world at the end can ask for the facts. */
export class ObservedHosting extends StoreHosting {
  readonly observer: BuiltInObserver;

  constructor(scenario: Scenario, world: World<StoreNode>, requests: RequestQueue, recorder: Recorder) {
    super(scenario, world, requests);
    this.observer = new BuiltInObserver({ scenario, world, recorder });
  }
}
