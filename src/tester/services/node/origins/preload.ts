/**
 * The hook that a real Node under the tracer loads first. It is idle until the tracer starts the tracking, and then
 * reports the origins of what the program sends; see `native/origins/README.md`.
 */

import { writeSync } from 'node:fs';
import { Socket } from 'node:net';
import type { OriginEvent } from '../../../../sim/trace/socket-event.ts';
import { watchFileUse, watchTruncation } from './file-origins.ts';
import { OriginTracker } from './origin-tracker.ts';
import { createLocator } from './source-maps.ts';

/** Package managers only start the application, and make many promises. */
const PACKAGE_MANAGER = /\/(?:npm|npx|pnpm|yarn|corepack)(?:-cli)?(?:\.c?js)?$/;

/** Must match `native/tracer/origins.c`. */
const REPORT_ORIGIN = 0x7ffffff0;
const OPEN_SWITCH = 0x7ffffff1;
const REPORT_FILE_ORIGIN = 0x7ffffff5;

/** Must match `native/runtime-hooks.ts`. */
const REPORTS_ALL_CALLS = Symbol.for('orrery.allCalls') in process;

type Method = (this: Socket, ...args: unknown[]) => unknown;

function nameConnection(socket: object): string {
  const { localPort, remotePort } = socket as Socket;
  return `${localPort} ${remotePort}`;
}

function onTrackingStart(start: () => void): void {
  try {
    const pipe = new Socket({ fd: writeSync(OPEN_SWITCH, '\n'), readable: true, writable: false });
    pipe.once('end', start).resume().unref();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EALREADY') throw error;
    start();
  }
}

function report(socket: Socket, event: OriginEvent): void {
  writeSync(REPORT_ORIGIN, JSON.stringify({ ...event, connection: nameConnection(socket) }));
}

function install(): void {
  let isTracking = false;
  const tracker = new OriginTracker({
    isRunning: () => true,
    isDeferred: () => !isTracking,
    locate: createLocator(),
    nameConnection,
  });
  // V8 seeds this at its first use, from the generator that also hashes the keys of the tracker's maps.
  // In a cluster, every run has done that already.
  if (!REPORTS_ALL_CALLS) Math.random();
  const reportCall = (path: string): unknown =>
    writeSync(REPORT_FILE_ORIGIN, JSON.stringify({ path, origin: tracker.findOrigin() }));
  onTrackingStart(() => {
    isTracking = true;
    tracker.start();
    watchFileUse(reportCall);
    if (REPORTS_ALL_CALLS) watchTruncation(() => reportCall(''));
  });
  // Pipes have no port, and accepted sockets have a server.
  const isClient = (socket: Socket): boolean =>
    !Reflect.get(socket, 'server') && (socket.connecting || socket.remotePort !== undefined);
  const { write, push, connect } = Socket.prototype;
  Socket.prototype.write = function (this: Socket, ...args: unknown[]): boolean {
    if (isTracking && isClient(this)) {
      const event = { kind: 'writing', origin: tracker.findOrigin() } as const;
      if (this.connecting) this.once('connect', () => report(this, event));
      else report(this, event);
    } else if (isTracking && REPORTS_ALL_CALLS && Reflect.get(this, 'server')) reportCall('');
    return Reflect.apply(write, this, args);
  };
  const asReader = (read: Method): Method =>
    function (...args) {
      const handle = (): unknown => Reflect.apply(read, this, args);
      return isTracking && isClient(this)
        ? tracker.handleRead((event) => report(this, event), handle)
        : handle();
    };
  Object.assign(Socket.prototype, {
    push: asReader(push as Method),
    connect(this: Socket, ...args: unknown[]): unknown {
      // With the option `onread`, data goes to a callback instead. Source: Node's lib/net.js.
      const key = Object.getOwnPropertySymbols(this).find(({ description }) => description === 'kBufferCb');
      const onRead: unknown = key && Reflect.get(this, key);
      if (key && typeof onRead === 'function') Reflect.set(this, key, asReader(onRead as Method));
      return Reflect.apply(connect, this, args);
    },
  });
}

if (!PACKAGE_MANAGER.test(process.argv[1] ?? '')) install();
