import * as v from 'valibot';
import { hashText } from '../../../base/lib/hash.ts';
import { tryParseJson } from '../../../base/lib/json.ts';
import { nodeId } from '../../../base/model/ids.ts';
import { LAN } from '../../../store/node/profiles.ts';
import { LIMITS } from '../limits.ts';
import type { Reached, WatchRequest } from '../runtime/watch-feed.ts';
import {
  createTooOldProblem,
  createUnreadyProblem,
  type WatchedRing,
  type WatchRegistry,
} from '../runtime/watchers.ts';
import { badRequest, Problem } from './problem.ts';

const unsignedInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const memberId = v.pipe(unsignedInteger, v.minValue(1), v.maxValue(0x7fff_ffff));
/**
 * A decoded token: `[completeAt, [[member, incarnation, lastChangeIndex], ...]]`. Two entries are markers, which
 * 0.14.0 takes for no member. The first carries a hash of the cluster ID. A token of 0.14.0 lacks the second.
 */
const positionSchema = v.strictTuple([
  unsignedInteger,
  v.array(v.strictTuple([memberId, unsignedInteger, unsignedInteger])),
]);
/** Identifies a marker, since no real member has this incarnation. */
const MARKER_INCARNATION = 0;
/** Any valid node ID will do. */
const MARKER_MEMBER = 1;

/**
 * Encodes a watch position (how far the watch has read each member's changes) as an opaque base64url token.
 * The token includes its time and the cluster, so that any node can validate it and resume the watch.
 */
export function encodePositionToken(
  { position, completeAt }: Omit<Reached, 'kind'>,
  clusterId: string,
): string {
  const memberPositions = position.map(({ member, incarnation, upTo }) => [member, incarnation, upTo]);
  const entries = [
    ...[hashClusterId(clusterId), 0].map((value) => [MARKER_MEMBER, MARKER_INCARNATION, value]),
    ...memberPositions,
  ];
  return Buffer.from(JSON.stringify([completeAt, entries])).toString('base64url');
}

/** Returns an unsigned hash, as `positionSchema` requires. */
const hashClusterId = (clusterId: string): number => hashText(clusterId, 0) >>> 0;

/** Returns the ring for a new watch. Throws a 503 `Problem` if the node is not ready, or has too many watches. */
export function requireRingForWatch({ ring, count, getUnreadyReason }: WatchRegistry): WatchedRing {
  if (ring === undefined)
    throw new Problem(503, 'Not ready', 'this node has not joined its ring yet: try another node');
  const unreadyReason = getUnreadyReason();
  if (unreadyReason !== undefined) throw createUnreadyProblem(unreadyReason);
  if (count >= LIMITS.watchers)
    throw new Problem(
      503,
      'Too many watches',
      `this node has ${LIMITS.watchers} watches, the most that it allows: try another node, or watch a prefix instead of many keys`,
    );
  return ring;
}

/**
 * Parses where a watch starts: after a position token, with new changes only (`now`), or by default with all
 * current values. Throws `Problem` if the token cannot be used.
 */
export function parseWatchStart(
  text: string | undefined,
  ring: WatchedRing,
): Omit<WatchRequest, 'selection'> {
  if (text === undefined) return {};
  return text === 'now' ? { fromNow: true } : decodePositionToken(text, ring);
}

/** Decodes a token. Throws `Problem` if it is malformed, expired or from another cluster. */
function decodePositionToken(text: string, ring: WatchedRing): Omit<WatchRequest, 'selection'> {
  const parsed = v.safeParse(positionSchema, tryParseJson(Buffer.from(text, 'base64url').toString()));
  if (!parsed.success)
    throw badRequest(`'${text}' is not a position of a watch; leave it out to start with all keys`);
  const [completeAt, entries] = parsed.output;
  const markers = entries.filter(([, incarnation]) => incarnation === MARKER_INCARNATION);
  // The purge history does not reach back to the time of 0.14.0.
  const maxLagMs = markers.length > 1 ? ring.maxLagMs : Math.min(ring.maxLagMs, LAN.hintLifeTicks);
  if (ring.date - completeAt > maxLagMs) throw createTooOldProblem();
  const memberPositions = entries.filter(([, incarnation]) => incarnation !== MARKER_INCARNATION);
  if (markers[0]?.[2] !== hashClusterId(ring.clusterId))
    throw new Problem(
      410,
      'Wrong cluster',
      'this position belongs to another cluster, such as the one before a restore: watch without it, and drop all keys that are not reported',
    );
  const after = memberPositions.map(([member, incarnation, lastChangeIndex]) => ({
    member: nodeId(member),
    incarnation,
    upTo: lastChangeIndex,
  }));
  return { after, completeAt };
}
