/**
 * Runs the `state` command on all running members until those of each service print the same, and records what they
 * printed last. A replica may lag, and hosts are never sampled at quite the same moment, so one difference proves nothing.
 */

import { hashText } from '../../../../base/lib/hash.ts';
import { mapTogether, type Script, sleep } from '../../../../base/lib/script.ts';
import type { Members } from '../../../../scenario/members.ts';
import type { StateGoal } from '../../../../scenario/processes.ts';
import type { StateNote } from '../../../../sim/trace/kinds.ts';
import { isRunning } from '../../../../sim/world/host.ts';
import type { ServiceHost } from '../../../plan/services.ts';
import { groupStateHosts } from '../../../plan/state-groups.ts';
import { decodeUtf8 } from '../../traffic/values.ts';
import { Procedure, type Workplace } from './procedure.ts';

const [FIRST_PAUSE_TICKS, MAX_PAUSE_TICKS] = [250, 4000];
/** A quote has so many characters, of which these many come before the first difference. */
const [QUOTE_LENGTH, CONTEXT_LENGTH] = [60, 24];

interface Sample {
  readonly host: number;
  readonly service: string;
  /** The output, or why the command has failed. */
  readonly text: string;
  readonly hasFailed: boolean;
}

export function* compareStates(
  place: Workplace,
  plans: readonly ServiceHost[],
  members: Members,
  goal: StateGoal,
  maskText: (text: string) => string,
): Script<ReadonlyMap<number, StateNote>> {
  const { world, requests, maxWaitTicks } = place;
  const deadline = world.now + maxWaitTicks;
  const groups = [...groupStateHosts(plans)];
  let [earlier, samples]: (readonly Sample[])[] = [];
  for (let pauseTicks = FIRST_PAUSE_TICKS; ; pauseTicks = Math.min(MAX_PAUSE_TICKS, 2 * pauseTicks)) {
    const asked = world.hosts.flatMap((host) => {
      const { state } = plans[host.number - 1]?.process ?? {};
      const [service = ''] = groups.find(([, numbers]) => numbers.includes(host.number)) ?? [];
      const isAsked = members.get(host.number) === 'member' && isRunning(host) && host.node?.isUp;
      return isAsked && state !== undefined ? [{ host: host.number, service, state }] : [];
    });
    const isLast = world.now + FIRST_PAUSE_TICKS > deadline;
    earlier = samples;
    samples = yield* mapTogether(asked, asked.length, function* ({ host, service, state }) {
      const { output, failure } = yield* new Procedure(place, host, {}).readOwnOutput(state);
      return { host, service, text: failure ?? output, hasFailed: failure !== undefined };
    });
    const all = samples;
    const isDone = (one: Sample): boolean =>
      !one.hasFailed && (goal === 'printed' || listPeerTexts(all, one).every((text) => text === one.text));
    if (isLast || samples.every(isDone)) break;
    yield* sleep(requests, Math.min(pauseTicks, deadline - world.now));
  }
  // A secret that is cut could no longer be masked.
  const masked = samples.map((one) => ({ ...one, text: maskText(decodeUtf8(one.text)) }));
  return new Map(
    samples.map((one, index) => {
      const isChanging = earlier?.some(({ host, text }) => host === one.host && text !== one.text);
      const outcome = one.hasFailed ? 'failed' : isChanging ? 'changing' : 'steady';
      const text = one.hasFailed
        ? maskText(one.text)
        : quoteDifference(masked[index]?.text ?? '', listPeerTexts(masked, one));
      const note = { kind: 'state', outcome, text, hash: hashText(one.text, 0) >>> 0 } as const;
      return [one.host, differInOrder(listPeerTexts(samples, one)) ? { ...note, isReordered: true } : note];
    }),
  );
}

function listPeerTexts(samples: readonly Sample[], { service }: Sample): readonly string[] {
  return samples.flatMap((one) => (one.service === service && !one.hasFailed ? one.text : []));
}

function differInOrder(texts: readonly string[]): boolean {
  return (
    new Set(texts).size > 1 && new Set(texts.map((text) => text.split('\n').sort().join('\n'))).size === 1
  );
}

/** Cuts a long text down to the first place at which the texts differ. */
function quoteDifference(text: string, all: readonly string[]): string {
  let index = 0;
  while (index < text.length && all.every((other) => other[index] === text[index])) index += 1;
  const isCut = all.some((other) => other !== text) && index > QUOTE_LENGTH - CONTEXT_LENGTH;
  const from = isCut && all.some(({ length }) => length > QUOTE_LENGTH) ? index - CONTEXT_LENGTH : 0;
  const to = from + QUOTE_LENGTH;
  return `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
}
