/** Passes what the hooks of a program report to the run's observer. */
import { resolve } from 'node:path';
import * as v from 'valibot';
import type { Origin, OriginEvent } from '../../../../sim/trace/socket-event.ts';
import type { TcpSocket } from '../../kernel/tcp-socket.ts';
import { toShownPath } from '../project.ts';
import { chooseFrames } from './choose-frames.ts';

const originSchema = v.object({
  request: v.optional(v.object({ connection: v.string(), index: v.number() })),
  source: v.optional(v.string()),
  callers: v.optional(v.array(v.string())),
});
const fileReportSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ path: v.string(), origin: originSchema }),
);
const reportSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    kind: v.picklist(['writing', 'settled']),
    connection: v.string(),
    age: v.optional(v.number(), 0),
    origin: originSchema,
  }),
);

/** Leaves out generated code such as `<string>`, and launchers such as `bin/gunicorn`, which have no extension. */
const FRAME_IN_FILE = /^[^<].*\.\w+:\d+$/;

/** Reads a record of the kind `stack`. Files of the project are named from the working folder. */
export function parseStack(bytes: Uint8Array, workingFolder: string): OriginEvent {
  const places = `${Buffer.from(bytes)}`
    .split('\n')
    .filter((line) => FRAME_IN_FILE.test(line))
    .map((line) => toShownPath(resolve(workingFolder, line), workingFolder));
  return { kind: 'writing', origin: chooseFrames(places) };
}

export class OriginReports {
  /** By their local and remote ports, which is how Node's hook names them. */
  readonly #sockets = new Map<string, TcpSocket>();

  addSocket(socket: TcpSocket): void {
    this.#sockets.set(`${socket.localPort} ${socket.remotePort}`, socket);
  }

  addOrigin(report: string): void {
    const result = v.safeParse(reportSchema, report);
    if (!result.success) return;
    const { kind, connection, age, origin } = result.output;
    this.#sockets.get(connection)?.observe({ kind, age, origin: this.#withConnectionKey(origin) });
  }

  /** Reads a record of the kind `file-origin`. */
  parseFileOrigin(bytes: Uint8Array): { readonly path: string; readonly origin: Origin } | undefined {
    const { success, output } = v.safeParse(fileReportSchema, `${Buffer.from(bytes)}`);
    return success ? { ...output, origin: this.#withConnectionKey(output.origin) } : undefined;
  }

  #withConnectionKey(origin: Origin): Origin {
    const key = this.#sockets.get(origin.request?.connection ?? '')?.key;
    const request = key === undefined ? undefined : origin.request && { ...origin.request, connection: key };
    return { ...origin, request };
  }
}
