/** What the runner asks of a system that a product supplies, where the hosts run neither the store nor a `protocol`. */

import type { RecoveryNorm } from '../base/model/host-counts.ts';
import type { FileExtension } from '../scenario/file/scenario-fields.ts';
import type { Fields } from '../scenario/format/acts.ts';
import type { LoadedCode } from '../scenario/protocol-program.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { RareEvent } from '../sim/trace/event.ts';
import type { Wording } from '../sim/trace/format/wording.ts';
import type { SocketObserver } from '../sim/trace/socket-event.ts';
import type { SimulationOptions } from '../sim/world/simulation-options.ts';
import type { Explainer } from './explain/explainer.ts';
import type { Improviser } from './run/improviser.ts';
import type { SystemJudge } from './run/judge.ts';
import type { System } from './run/system.ts';
import type { Shrinking } from './shrink/shrink.ts';

// The folder `scenario` lies below the runner, and so cannot name the type of this field.
declare module '../scenario/scenario.ts' {
  interface Scenario {
    readonly system?: ExternalSystem;
  }
}

export interface ExternalSystem {
  /** What messages call it. */
  readonly name: string;
  readonly format: ScenarioFormat;
  createWording(scenario: Scenario): Wording;
  createJudge(scenario: Scenario): SystemJudge;
  /** Returns what its hosts did without faults, if that is known. */
  findNorm(scenario: Scenario): RecoveryNorm | undefined;
  /** Attached just before the run. A browser reads scenarios without it. */
  readonly code?: SystemCode;
}

/** How the system's scenarios are saved, and read again. */
export interface ScenarioFormat {
  readonly extension: FileExtension;
  /** Adds its own fields to those that every file has. */
  completeFields(fields: Fields, scenario: Scenario): Fields;
  /** Rewrites its relative paths, for a file in another folder. */
  movePaths(scenario: Scenario, move: (path: string) => string): Scenario;
  /** Drops what a file does not state. */
  toStated(scenario: Scenario): object;
  /** Returns the fields that a file must state even if they seem to make no difference. */
  listKeptFields(scenario: Scenario): readonly string[];
}

export interface SystemCode extends LoadedCode, System {
  /** Returns undefined if the scenario lists all its acts. */
  createImproviser(scenario: Scenario, options: SimulationOptions): Improviser | undefined;
  openHostLogs(folder: { open(name: string): (chunk: string) => void }, scenario: Scenario): HostLogs;
  readonly explainer: Explainer;
  readonly shrinking: Shrinking;
}

/** The files of a run to which its hosts print. */
export interface HostLogs {
  readonly observer: SocketObserver | undefined;
  add(event: RareEvent): void;
  flush(): void;
}
