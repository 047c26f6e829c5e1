/** Tells a failure of services: by the trail of a value through a cluster, or by requests and statements. */

import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { Steps, WatchedRun } from '../../../runner/explain/explainer.ts';
import type { Story } from '../../../runner/explain/story.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import type { JudgedRow } from '../../../runner/run/judge.ts';
import { describeTraffic } from './traffic/describe-traffic.ts';
import { type TrafficStory, tellTraffic, toStoryLines } from './traffic/traffic-story.ts';
import { chooseCrashes } from './trail/choose-crashes.ts';
import { collectEvidence, type Evidence } from './trail/evidence.ts';
import { isOfCluster, tellCluster } from './trail/tell-cluster.ts';
import { type FileCallTable, tellFileCalls } from './trail/tell-file-calls.ts';

interface ServicesSteps extends Steps {
  /** For services, the same steps by request. Its text is the users' own, and names hosts as they do. */
  readonly traffic?: TrafficStory;
  /** For a cluster, what its crashes have made of the last calls on files. */
  readonly fileCalls?: readonly FileCallTable[];
  /** For a cluster, each host's copy of the write, and the hosts' own words. */
  readonly evidence?: Evidence;
}

/** What `explainFailure` returns for services. */
export type ServicesStory = Story & ServicesSteps;

const QUOTED_LINES = 12;

export function tellServices(
  run: WatchedRun,
  row: JudgedRow,
  witness: TraceWitness,
): ServicesSteps | undefined {
  return isOfCluster(run.scenario, row) ? tellByTrail(run, row, witness) : tellByTraffic(run, witness);
}

function tellByTrail(run: WatchedRun, { checker }: JudgedRow, witness: TraceWitness): ServicesSteps {
  const lines = tellCluster(run, checker, witness);
  const slice = lines.map(({ eventIndex }) => eventIndex);
  const fileCalls = tellFileCalls(chooseCrashes(run, checker, witness), createWording(run.scenario));
  const evidence = collectEvidence(run, checker, witness, lines, QUOTED_LINES);
  return {
    conditions: [],
    lines,
    from: lines[0]?.tick ?? 0,
    to: lines.at(-1)?.tick ?? 0,
    slice,
    fileCalls,
    evidence,
  };
}

/** Tells what services did in requests and statements. A failure of scripted requests is told by its operations. */
function tellByTraffic(run: WatchedRun, witness: TraceWitness): ServicesSteps | undefined {
  const isOfPrograms = witness.events.every(
    (event) => event.kind === 'noted' && event.note.kind !== 'decided',
  );
  if (!isOfPrograms) return undefined;
  const traffic = describeTraffic(run, witness);
  const story = tellTraffic(traffic);
  const lines = toStoryLines(story);
  const [from, to] = [traffic.focus?.from.tick ?? 0, traffic.failure?.at.tick ?? 0];
  const slice = [...new Set(lines.map(({ eventIndex }) => eventIndex))];
  return { conditions: [], lines, from, to, slice, traffic: story };
}
