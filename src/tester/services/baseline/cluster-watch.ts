/** Watches what the hosts of a baseline do among themselves, which their clients cannot see. */

import { reportsTrouble } from '../../../base/lib/error-cause.ts';
import { hashText } from '../../../base/lib/hash.ts';
import type { NodeId } from '../../../base/lib/numbers.ts';
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { maskVaryingWords } from '../../../base/lib/varying-words.ts';
import type { Access } from '../../../check/recovery/accesses.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import { listServerHosts, type Scenario } from '../../../scenario/scenario.ts';
import { isRuntimeFile } from '../../../sim/trace/disk-event.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { ListeningProcess, SocketEvent, SocketObserver } from '../../../sim/trace/socket-event.ts';
import { DiskRecorder } from '../explain/trail/disk-recorder.ts';
import type { Place, Sighting } from '../explain/trail/sighting.ts';
import { followValue } from '../explain/trail/trail.ts';
import type { NoteProgress } from '../hosting/services-code.ts';
import type { PacketMessage } from '../kernel/kernel.ts';
import { createPattern } from '../traffic/value-pattern.ts';
import { PeerTraffic } from './peer-traffic.ts';

const FOLLOWED_VALUES = 3;
const MAX_QUOTES = 3;
const MAX_QUOTE_LENGTH = 160;

/** After a server error, the last unindented line of a host is quoted even if no word in it reports trouble. */
export type ErrorCue = { readonly hasServerError?: boolean };

/** On how many hosts a value was seen, at most. Compressed or encrypted bytes hide it. */
export interface Spread {
  readonly hosts: number;
  readonly files: number;
  readonly syncs: number;
}

/** Returns a number that is the same at other hosts, keys and times, and reveals no secret. */
export function hashErrorKind(text: string): number {
  return hashText(maskVaryingWords(text), 0);
}

export function isUsualError({ baseline }: Scenario, text: string): boolean {
  return baseline?.usualErrors?.includes(hashErrorKind(text)) === true;
}

export class ClusterWatch implements SocketObserver {
  readonly findsOrigins = false;
  readonly disks = new DiskRecorder([]);
  readonly #traffic: PeerTraffic;
  readonly #noteProgress: NoteProgress | undefined;
  readonly #scenario: Scenario;
  readonly #servers: readonly number[];
  readonly #sockets: (SocketEvent & Place)[] = [];
  readonly #datagrams: TraceEvent[] = [];
  readonly #unknownNames = new Set<string>();
  readonly #listeners: (ListeningProcess & { readonly host: number; readonly port: number })[] = [];
  #isStopped = false;

  constructor(scenario: Scenario, noteProgress?: NoteProgress) {
    this.#scenario = scenario;
    this.#servers = listServerHosts(scenario);
    this.#traffic = new PeerTraffic(this.#servers);
    this.#noteProgress = noteProgress;
  }

  readonly record = (event: SocketEvent): void => {
    if (this.#isStopped) return;
    this.#sockets.push({ eventIndex: 0, ...event });
    this.#traffic.record(event);
    if (this.#traffic.isExcessive) this.#noteProgress?.(() => this.#traffic.describe(event.tick));
  };

  readonly addEvent = (event: TraceEvent): void => {
    if (
      !this.#isStopped &&
      event.kind === 'sent' &&
      (event.message as PacketMessage).packet.kind === 'datagram'
    )
      this.#datagrams.push(event);
  };

  readonly onUnknownName = (name: string): void => void this.#unknownNames.add(name);

  readonly onProcessListen = (host: number, port: number, process: ListeningProcess): void =>
    void this.#listeners.push({ ...process, host, port });

  stop(): void {
    this.#isStopped = true;
    this.disks.followsChanges = false;
  }

  get run(): WatchedRun {
    return {
      scenario: this.#scenario,
      events: this.#datagrams,
      sockets: this.#sockets,
      disks: this.disks.events,
    };
  }

  get writesFiles(): boolean {
    return this.disks.events.some(
      (event) =>
        this.#servers.includes(event.host) &&
        (event.kind === 'sync' || (event.kind === 'write' && !isRuntimeFile(event.path))),
    );
  }

  /** Returns undefined if the values are too common to be followed. */
  measureSpread(accesses: readonly Access[]): Spread | undefined {
    const trails = accesses
      .flatMap(({ kind, outcome, value }) =>
        kind === 'put' && outcome === 'ok' && value && createPattern(value) ? [value] : [],
      )
      .slice(0, FOLLOWED_VALUES)
      .map((value) => followValue(this.run, value) ?? []);
    const count = (isWanted: (sighting: Sighting) => boolean): number =>
      Math.max(
        ...trails.map(
          (trail) =>
            this.#servers.filter((host) =>
              trail.some(
                (one) => isWanted(one) && (one.host === host || (one.kind === 'sent' && one.to === host)),
              ),
            ).length,
        ),
      );
    if (trails.length === 0) return undefined;
    return {
      hosts: count(() => true),
      files: count(({ kind }) => kind === 'written'),
      syncs: count(({ kind }) => kind === 'synced'),
    };
  }

  /** Returns the errors on connections between servers. */
  listPeerErrors({ name }: Wording): readonly string[] {
    const connections = new Map<string, { readonly text: string; request?: string }>();
    return this.#sockets.flatMap((event) => {
      if (event.kind === 'exit') return [];
      if (event.kind === 'connect' && this.#servers.includes(event.host))
        connections.set(event.connection, {
          text: `from ${name(event.host)} to ${name(event.server)}:${event.port}`,
        });
      const connection = connections.get(event.connection);
      if (connection === undefined) return [];
      if (event.kind === 'error' && event.side === 'client')
        return [`a connection ${connection.text} gets ${event.code}`];
      if (event.kind !== 'write') return [];
      const [request] = /^[A-Z]+ \S+(?= HTTP\/)/.exec(event.bytes) ?? [];
      if (request !== undefined) connection.request = request;
      const [, status, body = ''] =
        /^HTTP\/1\.[01] ([45]\d\d)(?:.*?\r\n\r\n(?:[\da-f]+\r\n)?([^\r]*))?/s.exec(event.bytes) ?? [];
      return status === undefined ? [] : [`${connection.request} ${connection.text} gets ${status} ${body}`];
    });
  }

  /** Returns the last errors on connections between servers, except the usual ones, and those in their logs. */
  quotePeerErrors({ lastOutput }: TraceIndex, wording: Wording, cue?: ErrorCue): readonly string[] {
    const { name } = wording;
    const errors = this.listPeerErrors(wording).filter((text) => !isUsualError(this.#scenario, text));
    const lines = this.#servers.flatMap((host) => {
      const texts = (lastOutput.get(host as NodeId) ?? []).flatMap((event) =>
        event.kind === 'noted' && event.note.kind === 'said' ? event.note.text : [],
      );
      const last =
        cue?.hasServerError && !texts.some(reportsTrouble) && texts.findLast((text) => /^\S.*\w/.test(text));
      return texts.flatMap((text) =>
        text === last || reportsTrouble(text) ? `${name(host)} prints: ${text}` : [],
      );
    });
    const names = [...this.#unknownNames].map(
      (unknown) => `a program looks up ${unknown}, but no host has that name`,
    );
    return [names, errors, lines].flatMap((texts) =>
      [...new Map(texts.toReversed().map((text) => [maskVaryingWords(text), text])).values()]
        .slice(0, MAX_QUOTES)
        .map((text) => shorten(toPlainText(text).replace(/\s+/g, ' ').trim(), MAX_QUOTE_LENGTH)),
    );
  }

  /**
   * Returns the ports of equal servers on the only host. Workers share the port of their server, or are its children,
   * whose command lines differ from the server's in no way or in more than numbers.
   */
  listPortsOfEqualServers(): readonly number[] {
    const [host, other] = this.#servers;
    const listeners = this.#listeners.filter((listener) => listener.host === host && other === undefined);
    const main = listeners.findLast(
      ({ port }) => port === this.#scenario.hosts[(host ?? 0) - 1]?.process?.port,
    );
    if (main === undefined) return [];
    const sharers = listeners.filter(({ port }) => port === main.port).map(({ id }) => id);
    const withoutNumbers = (command: string): string => command.replace(/\d+/g, '');
    const equals = listeners.filter(({ id, parent, command }) => {
      if (sharers.includes(id) || nameProgram(command) !== nameProgram(main.command)) return false;
      const isRelated = sharers.includes(parent) || main.parent === id;
      return (
        !isRelated || (command !== main.command && withoutNumbers(command) === withoutNumbers(main.command))
      );
    });
    return equals.length === 0
      ? []
      : [...new Set([main, ...equals].map(({ port }) => port))].sort((a, b) => a - b);
  }
}

/** The name of an interpreter includes its script. */
function nameProgram(command: string): string {
  const [program = '', script] = command
    .split(' ')
    .flatMap((word) => (word.startsWith('-') ? [] : word.split('/').slice(-1)));
  return /^(?:node|python|ruby|java|php|perl|bun|deno|dotnet)[\d.]*$/.test(program)
    ? `${program} ${script}`
    : program;
}
