import type { Round, RowRun, Scripts } from '../plan/rounds/scripts.ts';
import type { Ticks } from './context.ts';
import type { Stage } from './generator.ts';
import { playCrashPoints } from './generators/crash-points.ts';
import * as outages from './generators/outages.ts';
import { atRareMoments } from './generators/rare-moments.ts';
import { playRareWork } from './generators/rare-work.ts';
import * as requests from './generators/requests.ts';

const SCRIPTS: Readonly<Record<NonNullable<Round['play' | 'requests']>, outages.Script>> = {
  outage: outages.onAcknowledgement(outages.takeDown),
  'sudden-outage': outages.takeDown,
  'after-deletion': outages.takeDownAfterDeletion,
  'in-turn': outages.onAcknowledgement(outages.failInTurn),
  'new-leaders': outages.onAcknowledgement(outages.isolateNewLeaders),
  'short-write': outages.onAcknowledgement(outages.cutWriteShort),
  'crash-points': playCrashPoints,
  'rare-work': playRareWork,
  'fill-logs': requests.fillLogs,
  'write-at-replicas': requests.writeAtReplicas,
};

export function needsScripts(rounds: readonly Round[], row: RowRun | undefined): boolean {
  if (rounds.some((round) => round.play ?? round.requests)) return true;
  return row ? !rounds.some(({ bursts }) => bursts) : rounds.some(isFollowed);
}

/** They run side by side, in this order within a tick. */
export function startScripts(stage: Stage, { rounds, row, aimed }: Scripts): readonly Ticks[] {
  if (aimed) return [atRareMoments(stage, aimed.tactics, aimed.from, aimed.until)];
  const { context } = stage;
  const isNear = ({ at, until }: Round): boolean =>
    at - 2 * context.stepTicks <= context.tick && context.tick <= until;
  const isActive = (): boolean => (row ? !row.crashPoints : rounds.filter(isFollowed).some(isNear));
  return [
    requests.readAtRareMoments(stage),
    playRounds(stage, rounds),
    requests.overlapWrites(stage, isActive),
    requests.followWrites(stage, isActive),
  ];
}

function* playRounds(stage: Stage, rounds: readonly Round[]): Ticks {
  for (const round of rounds) {
    const name = round.play ?? round.requests;
    if (name) yield* SCRIPTS[name](stage, round);
  }
}

/** Bursts and crash points have requests of their own. */
function isFollowed({ isMixed = false, bursts, isSlow, play }: Round): boolean {
  return isMixed && !bursts && !isSlow && play !== 'crash-points';
}
