/** The program that a simulated host runs for `use: redis`. It logs each command, which puts it in the trace. */
import { promises as dns } from 'node:dns';
import { createServer } from 'node:net';
import { createRedis } from './create-redis.ts';
import { formatCommand } from './format-command.ts';

/** Caches the host name for each client address. */
const hostNames = new Map<string, string>();

const redis = createRedis({
  onCommand: ({ connection }, request, reply) => {
    const text = formatCommand(request, reply);
    const [address = ''] = connection.address.split(':');
    if (text !== undefined) console.log(`replies to ${hostNames.get(address) ?? address}: ${text}`);
  },
});

// Resolve the client's name before Redis reads from the socket, since the first request may already be there.
createServer(async (socket) => {
  const { remoteAddress = '' } = socket;
  if (!hostNames.has(remoteAddress)) {
    const [name = remoteAddress] = await dns.reverse(remoteAddress);
    hostNames.set(remoteAddress, name);
  }
  redis.emit('connection', socket);
}).listen(Number(process.env['PORT']));
