import type { Client } from '../clients/client.ts';
import type { Member } from '../data/sorted-set.ts';
import type { Reply } from '../protocol/reply.ts';
import { Double } from '../protocol/reply.ts';

/** Builds a reply of sorted set members with their scores: a flat list in RESP2, and pairs in RESP3. */
export function createScoresReply({ version }: Client, members: readonly Member[]): Reply {
  const pairs = members.map(({ member, score }) => [member, new Double(score)]);
  return version === 3 ? pairs : pairs.flat();
}

/** Builds a reply of sorted set members, for a command that has a WITHSCORES option. */
export function createMembersReply(client: Client, members: readonly Member[], withScores: boolean): Reply {
  return withScores ? createScoresReply(client, members) : members.map(({ member }) => member);
}
