import * as v from 'valibot';
import { nodeId } from '../../core/ids.ts';
import { LAN } from '../../core/profiles.ts';
import type { WatchPosition } from '../../core/watch/watch-event.ts';
import { hashText } from '../../lib/hash.ts';
import { tryParseJson } from '../../lib/json.ts';
import { LIMITS } from '../limits.ts';
import type { WatchRequest } from '../runtime/watch-feed.ts';
import type { WatchedRing, Watchers } from '../runtime/watchers.ts';
import { badRequest, Problem } from './problem.ts';

/** Time for which nodes remember deletions, so that older positions may miss some. A tick of LAN is a millisecond. */
const MAX_AGE_MS = LAN.hintLifeTicks;

const unsignedInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const schema = v.strictTuple([
  unsignedInteger,
  v.array(
    v.strictTuple([
      v.pipe(unsignedInteger, v.minValue(1), v.maxValue(0x7fff_ffff)),
      unsignedInteger,
      unsignedInteger,
    ]),
  ),
]);

/**
 * Formats the position of a watch, with the time and the cluster, so that any node can continue it.
 * @param nowMs since 1970
 */
export function formatPosition(position: WatchPosition, cluster: string, nowMs: number): string {
  const memberPositions = position.map(({ member, incarnation, upTo }) => [member, incarnation, upTo]);
  return Buffer.from(JSON.stringify([nowMs, [createClusterMark(cluster), ...memberPositions]])).toString(
    'base64url',
  );
}

/**
 * Identifies the cluster, in the form of a member of the position. It has incarnation 0, which no member has:
 * nodes of 0.1.0 ignore it as an unknown member.
 */
const createClusterMark = (cluster: string) => [1, 0, hashText(cluster, 0) >>> 0] as const;

/** The ring that a new watch follows. @throws Problem if the node can accept no watch */
export function requireRing({ ring, count }: Watchers): WatchedRing {
  if (ring === undefined)
    throw new Problem(503, 'Not now', 'this node has not joined its ring yet: try another node');
  if (count >= LIMITS.watchers)
    throw new Problem(
      503,
      'Too many watches',
      `this node has ${LIMITS.watchers} watches, the most that it allows: try another node, or watch a prefix instead of many keys`,
    );
  return ring;
}

/**
 * Parses the start of a watch: after a position, with new changes only (`now`), or by default with all current values.
 * @throws Problem
 */
export function parseStart(
  text: string | undefined,
  ring: WatchedRing,
  nowMs: number,
): Omit<WatchRequest, 'selection'> {
  if (text === undefined) return {};
  return text === 'now' ? { fromNow: true } : { after: parsePosition(text, ring, nowMs) };
}

/**
 * @throws Problem if the position is invalid, of another cluster, or so old that later deletions may be
 * forgotten
 */
function parsePosition(text: string, ring: WatchedRing, nowMs: number): WatchPosition {
  const parsed = v.safeParse(schema, tryParseJson(Buffer.from(text, 'base64url').toString()));
  if (!parsed.success)
    throw badRequest(`'${text}' is not a position of a watch; leave it out to start with all keys`);
  const [since, members] = parsed.output;
  if (nowMs - since > MAX_AGE_MS)
    throw new Problem(
      410,
      'Too old',
      'deletions after this position may be forgotten: watch without it, and drop all keys that are not reported',
    );
  const memberPositions = members.filter(([, incarnation]) => incarnation > 0);
  const clusterMark = members.find(([, incarnation]) => incarnation === 0);
  // Positions of 0.1.0 do not identify the cluster. Such a position counts as one of another cluster if none of
  // its members is in the ring.
  const isOurs =
    clusterMark === undefined
      ? memberPositions.some(([member]) => ring.members.includes(member))
      : clusterMark[2] === createClusterMark(ring.cluster)[2];
  if (!isOurs)
    throw new Problem(
      410,
      'Of another cluster',
      'this position is of another cluster, such as the one before a restore: watch without it, and drop all keys that are not reported',
    );
  return memberPositions.map(([member, incarnation, upTo]) => ({
    member: nodeId(member),
    incarnation,
    upTo,
  }));
}
