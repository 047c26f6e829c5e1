// Registers, sets, queues and locks in Redis. With SENTINEL, a call goes to the primary that its host's sentinel names.
import Redis from 'ioredis';

const connections = new Map();

/** A connection never sends a command again, since that could take effect twice. */
function connect(host, port) {
  const name = `${host}:${port}`;
  if ((connections.get(name)?.status ?? 'end') === 'end') {
    const options = { retryStrategy: null, enableReadyCheck: false, connectTimeout: 1000, socketTimeout: 1000 };
    connections.set(name, new Redis({ host, port, ...options }).on('error', () => {}));
  }
  return connections.get(name);
}

async function send({ host, port }, ...command) {
  const address = process.env.SENTINEL
    ? await connect(host, 26379).call('SENTINEL', 'get-master-addr-by-name', 'main')
    : [host, port];
  return connect(...address).call(...command);
}

export const leads = async ({ host, port }) => (await connect(host, port).role())[0] === 'master';

export const read = (call) => send(call, 'GET', call.key);
export const put = (call) => send(call, 'SET', call.key, call.value);

export const add = (call) => send(call, 'SADD', call.key, call.value);
export const members = (call) => send(call, 'SMEMBERS', call.key);

export const enqueue = (call) => send(call, 'RPUSH', call.key, call.value);
export const dequeue = (call) => send(call, 'LPOP', call.key);

const ACQUIRE = `
  local token = redis.call('INCR', KEYS[2])
  return redis.call('SET', KEYS[1], token, 'NX', 'PX', ARGV[1]) and token`;
const IF_HELD = `return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call(unpack(ARGV, 2))`;
const ifHeld = async (call, ...command) =>
  (await send(call, 'EVAL', IF_HELD, 1, `lock:${call.key}`, call.token, ...command)) !== null;

export const acquire = async (call) => (await send(call, 'EVAL', ACQUIRE, 2, `lock:${call.key}`, 'token', call.ttl)) ?? false;
export const renew = (call) => ifHeld(call, 'PEXPIRE', `lock:${call.key}`, call.ttl);
export const release = (call) => ifHeld(call, 'DEL', `lock:${call.key}`);
export const write = (call) => ifHeld(call, 'SET', call.key, call.value);
