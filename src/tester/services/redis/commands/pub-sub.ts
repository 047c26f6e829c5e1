import { createGlob } from '../data/glob.ts';
import { Collection } from '../protocol/reply.ts';
import type { CommandContext, CommandFlag, CommandTable } from './command.ts';
import { exactArgs, minArgs, NO_FLAGS } from './define-command.ts';

/** A RESP2 client that has subscribed may use only commands with this flag. As in Redis, PUBLISH lacks it. */
const WHILE_SUBSCRIBED: readonly CommandFlag[] = ['pubsub'];

/** The Redis commands for publish/subscribe. */
export const PUB_SUB_COMMANDS: CommandTable = {
  subscribe: minArgs(1, WHILE_SUBSCRIBED, (context, channels) =>
    applyAndConfirm(context, 'subscribe', channels),
  ),
  unsubscribe: minArgs(0, WHILE_SUBSCRIBED, (context, channels) =>
    applyAndConfirm(context, 'unsubscribe', channels.length > 0 ? channels : [...context.client.channels]),
  ),
  psubscribe: minArgs(1, WHILE_SUBSCRIBED, (context, patterns) =>
    applyAndConfirm(context, 'subscribePattern', patterns),
  ),
  punsubscribe: minArgs(0, WHILE_SUBSCRIBED, (context, patterns) =>
    applyAndConfirm(
      context,
      'unsubscribePattern',
      patterns.length > 0 ? patterns : [...context.client.patterns],
    ),
  ),
  publish: exactArgs(2, NO_FLAGS, ({ server }, [channel, message]) =>
    server.pubSub.publish(channel, message),
  ),
  'pubsub|channels': minArgs(0, NO_FLAGS, ({ server }, [pattern = '*']) =>
    server.pubSub.channels().filter(createGlob(pattern)),
  ),
  'pubsub|numsub': minArgs(0, NO_FLAGS, ({ server }, channels) =>
    channels.flatMap((channel) => [channel, server.pubSub.subscriberCount(channel)]),
  ),
  'pubsub|numpat': exactArgs(0, NO_FLAGS, ({ server }) => server.pubSub.patternCount),
};

/** Calls a method of `PubSub` for each channel or pattern, and confirms each with the subscription count. */
function applyAndConfirm(
  { client, server, name }: CommandContext,
  method: 'subscribe' | 'unsubscribe' | 'subscribePattern' | 'unsubscribePattern',
  targets: readonly string[],
): Collection {
  const confirm = (target: string | null) => new Collection('push', [name, target, client.subscriptionCount]);
  if (targets.length === 0) return confirm(null);
  const confirmations = targets.map((target) => {
    server.pubSub[method](client, target);
    return confirm(target);
  });
  // Each is sent as a reply of its own, not as an item of an array.
  return new Collection('separate', confirmations);
}
