import type { Removal } from '../../../runner/report/recording/change.ts';
import type { JudgedRow } from '../../../runner/run/judge.ts';
import { VERDICT_NAMES, type Verdict } from '../../../runner/run/verdict.ts';
import type { RunTraffic } from '../explain/traffic/run-traffic.ts';
import type { FileCallTable } from '../explain/trail/tell-file-calls.ts';
import type { ClusterRun } from './cluster-run.ts';

/** All that the page of services shows. It is plain data with its secrets masked, and has no packets. */
export interface ServicesRun {
  readonly title: string;
  /** The testcase's `why`; '' if it has none. */
  readonly purpose: string;
  readonly seed: number;
  /** '' if an error has ended the run. */
  readonly digest: string;
  /** `intended` is a failure that the testcase expects. */
  readonly verdict: Verdict | 'intended';
  readonly checks: readonly CheckResult[];
  readonly remarks: readonly string[];
  readonly endMs: number;
  readonly traffic: RunTraffic;
  /** Set if the run is shown by its hosts. `traffic` is then empty. */
  readonly cluster?: ClusterRun | undefined;
  /** The operations of a workload that prove the failure. Empty for any other failure. */
  readonly evidence: readonly { readonly tick: number; readonly text: string }[];
  readonly fileCalls?: readonly FileCallTable[] | undefined;
  readonly excerpts: readonly SourceExcerpt[];
  /** The change that removes all faults. Absent if the scenario has none. */
  readonly withoutFaults?: Removal;
}

export interface CheckResult extends Pick<JudgedRow, 'wanted' | 'verdict' | 'met' | 'seen'> {
  readonly checker: string;
  /** The violation in one sentence; '' if there is none. */
  readonly why: string;
}

/** The lines around a place in a program, such as `wallet.js:13`. */
export interface SourceExcerpt {
  /** The hosts that run this program. Two services may both have a `src/main.ts`. */
  readonly hosts: readonly string[];
  readonly source: string;
  /** The number of the line that `source` names, and of the first of `lines`. */
  readonly line: number;
  readonly firstLine: number;
  readonly lines: readonly string[];
}

export const VERDICT_WORDS: Readonly<Record<ServicesRun['verdict'], string>> = {
  ...VERDICT_NAMES,
  intended: 'fails as intended',
};
