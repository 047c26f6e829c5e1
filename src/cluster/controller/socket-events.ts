import type { Server as HttpServer } from 'node:http';
import { Server, type Socket } from 'socket.io';
import type { AccessControl } from '../server/rest/access-control.ts';
import type { EventFeed } from './event-feed.ts';

/**
 * Publishes the controller's event feed over Socket.IO. Clients authenticate with `auth: { token }` or an
 * `Authorization` header.
 * @returns a function that disconnects all clients
 */
export function serveSocketEvents(
  http: HttpServer,
  accessControl: AccessControl,
  eventFeed: EventFeed,
): () => void {
  const server = new Server(http, {
    serveClient: false,
    allowRequest: (request, decide) => {
      // Any page can read JSONP, by loading it as a script.
      if (new URL(request.url ?? '', 'http://localhost').searchParams.has('j'))
        return decide('JSONP is not supported: use plain polling or a WebSocket', false);
      // A handshake opens a session, which no link may do.
      const problem = accessControl.findSiteProblem('POST', request);
      decide(problem?.message, problem === undefined);
    },
  });
  server.use((socket, next) =>
    next(
      accessControl.mayRead(getAuthorization(socket))
        ? undefined
        : new Error('the cluster requires its token: auth: { token }'),
    ),
  );
  server.on('connection', (socket) => {
    accessControl.watchToken('GET', getAuthorization(socket), socket.conn, () => socket.disconnect(true));
    const unsubscribe = eventFeed.subscribe((event, json) => socket.emit(event, JSON.parse(json)));
    socket.once('disconnect', unsubscribe);
  });
  return () => void server.disconnectSockets(true);
}

function getAuthorization({ handshake }: Socket): string | undefined {
  const { token } = handshake.auth;
  return typeof token === 'string' ? `Bearer ${token}` : handshake.headers.authorization;
}
