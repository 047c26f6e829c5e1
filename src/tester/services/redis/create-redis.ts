import { createServer, type Server } from 'node:net';
import { Connection } from './connection.ts';
import { type CommandListener, Redis } from './redis.ts';

type RedisOptions = {
  /** The password that clients must send, like `requirepass`. */
  readonly password?: string;
  readonly onCommand?: CommandListener;
};

/** Creates an in-memory Redis server for services under test. Call `listen` to start it. */
export function createRedis({ password, onCommand }: RedisOptions = {}): Server {
  const redis = new Redis(password, onCommand);
  return createServer((socket) => new Connection(redis, socket));
}
