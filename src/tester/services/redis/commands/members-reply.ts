import type { Client } from '../clients/client.ts';
import type { Member } from '../data/sorted-set.ts';
import { Double, type Reply } from '../protocol/reply.ts';

export function toPair({ member, score }: Member): Reply[] {
  return [member, new Double(score)];
}

/** Builds a reply of sorted set members with their scores: a flat list in RESP2, and pairs in RESP3. */
export function createScoresReply({ respVersion }: Client, members: readonly Member[]): Reply {
  return respVersion === 3 ? members.map(toPair) : members.flatMap(toPair);
}

/** Builds a reply of sorted set members, for a command that has a WITHSCORES option. */
export function createMembersReply(client: Client, members: readonly Member[], withScores: boolean): Reply {
  return withScores ? createScoresReply(client, members) : members.map(({ member }) => member);
}
