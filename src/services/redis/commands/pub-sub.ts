import type { Client } from '../clients/client.ts';
import { createGlob } from '../data/glob.ts';
import type { Reply } from '../protocol/reply.ts';
import { Collection } from '../protocol/reply.ts';
import type { CommandFlag, CommandTable } from './command.ts';
import { atLeast, exactly, NO_FLAGS } from './define-command.ts';

const PUBSUB_FLAGS: readonly CommandFlag[] = ['pubsub'];

/** The Redis commands for publish/subscribe. */
export const PUB_SUB_COMMANDS: CommandTable = {
  subscribe: atLeast(1, PUBSUB_FLAGS, ({ client, server }, channels) =>
    applyAndConfirm(client, 'subscribe', channels, (channel) => server.pubSub.subscribe(client, channel)),
  ),
  unsubscribe: atLeast(0, PUBSUB_FLAGS, ({ client, server }, channels) =>
    applyAndConfirm(client, 'unsubscribe', channels.length > 0 ? channels : [...client.channels], (channel) =>
      server.pubSub.unsubscribe(client, channel),
    ),
  ),
  psubscribe: atLeast(1, PUBSUB_FLAGS, ({ client, server }, patterns) =>
    applyAndConfirm(client, 'psubscribe', patterns, (pattern) =>
      server.pubSub.subscribePattern(client, pattern),
    ),
  ),
  punsubscribe: atLeast(0, PUBSUB_FLAGS, ({ client, server }, patterns) =>
    applyAndConfirm(
      client,
      'punsubscribe',
      patterns.length > 0 ? patterns : [...client.patterns],
      (pattern) => server.pubSub.unsubscribePattern(client, pattern),
    ),
  ),
  publish: exactly(2, NO_FLAGS, ({ server }, [channel, message]) => server.pubSub.publish(channel, message)),
  'pubsub|channels': atLeast(0, NO_FLAGS, ({ server }, [pattern = '*']) =>
    server.pubSub.channels().filter(createGlob(pattern)),
  ),
  'pubsub|numsub': atLeast(0, NO_FLAGS, ({ server }, channels) =>
    channels.flatMap((channel) => [channel, server.pubSub.subscriberCount(channel)]),
  ),
  'pubsub|numpat': exactly(0, NO_FLAGS, ({ server }) => server.pubSub.patternCount),
};

/**
 * Applies `change` to each channel, and confirms each with its own reply, which includes the client's
 * subscription count. With no channels, sends a single confirmation for a null channel.
 */
function applyAndConfirm(
  client: Client,
  kind: string,
  channels: readonly string[],
  change: (channel: string) => void,
): Reply {
  if (channels.length === 0) return new Collection('push', [kind, null, client.subscriptionCount]);
  return new Collection(
    'separate',
    channels.map((channel) => {
      change(channel);
      return new Collection('push', [kind, channel, client.subscriptionCount]);
    }),
  );
}
