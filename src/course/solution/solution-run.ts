/** A run of a solution. Its process plays a whole tick of all nodes, and their actions are then repeated in the world. */
import { InvariantError, must } from '../../base/lib/assert.ts';
import { formatCount } from '../../base/lib/words.ts';
import type { Operation } from '../../base/model/operation.ts';
import type {
  ProcessProgram,
  ProgramRun,
  SolutionContext,
  SolutionHandlers,
  Turn,
} from '../../scenario/process-program.ts';
import { needsStore, type Scenario } from '../../scenario/scenario.ts';
import { LazyRecords } from '../../systems/line-protocol/node-handlers.ts';
import { Knowledge } from './knowledge.ts';
import { readMemberLine, readResultLine } from './log-lines.ts';
import { getWrittenValue, LoggedRequests } from './logged-requests.ts';
import { PacketReader } from './packets.ts';
import { fromHex, SolutionProcess, toHex } from './solution-process.ts';
import { formatConf } from './testcase-conf.ts';

/** The framework starts the store this long after the last node. */
const STORE_DELAY_TICKS = 51;

/** Repeats in the world what a node has done in the process. */
type Action = (node: SolutionContext) => void;

/** @param executable a hosted build */
export function createSolutionProgram(executable: string): ProcessProgram {
  return {
    locateError: () => '',
    openRun: (scenario) => new SolutionRun(executable, scenario),
    start: () => {
      throw new InvariantError('the process of a solution belongs to a run');
    },
  };
}

class SolutionRun implements ProgramRun {
  readonly #process: SolutionProcess;
  readonly #storeTick: number;
  /** Up to this tick, each message of the store takes one tick and arrives, as in the framework. */
  readonly #perfectUntilTick: number;
  readonly #nodes = new Map<number, SolutionContext>();
  readonly #requests = new LoggedRequests();
  readonly #packets = new PacketReader();
  readonly #knowledge: Knowledge;
  readonly #deliveredPackets: number[] = [];
  readonly #tables = new Map<number, LazyRecords>();
  #keyCounts: readonly number[] = [];
  /** A table in which no node ever has a key is not the one that the solution uses. */
  #hasTable = false;

  constructor(executable: string, scenario: Scenario) {
    const { hosts, acts, network, seed } = scenario;
    this.#process = new SolutionProcess(executable, formatConf(scenario), seed);
    this.#knowledge = new Knowledge(hosts.length);
    const lastStartTick = Math.max(...hosts.map(({ startTick = 0 }) => startTick));
    this.#storeTick = needsStore(scenario) ? lastStartTick + STORE_DELAY_TICKS : Infinity;
    const takesOneTick = network.latency.kind === 'uniform' && network.latency.max === 1;
    // A fork must equal its original up to its change, so a fault counts only from its tick.
    const fault = acts.find(({ kind }) => kind !== 'request' && kind !== 'crash');
    this.#perfectUntilTick = takesOneTick ? (fault?.at ?? Infinity) : -1;
  }

  readonly close = (): void => this.#process.close();

  readonly start: ProgramRun['start'] = (context) => {
    const node = context as SolutionContext;
    const isFirst = this.#nodes.size === 0;
    this.#nodes.set(node.id, node);
    if (isFirst) this.#tell(node, 'begin', node.nodes.length);
    this.#tell(node, 'boot');
    return this.#createHandlers(node);
  };

  readonly playRound: NonNullable<ProgramRun['playRound']> = (now, clocks) => {
    const [[first] = []] = clocks;
    if (first === undefined) return [];
    const flags = [now >= this.#storeTick, now <= this.#perfectUntilTick].map(Number);
    const words = [...flags, clocks.length, ...clocks.flat(), ...this.#deliveredPackets.splice(0)];
    const running = new Set(clocks.map(([host]) => host));
    this.#knowledge.beginTick();
    const turns = this.#step(['round', first, now, ...words], first).filter(({ host }) => running.has(host));
    const checks = [...running]
      .filter((host) => !this.#knowledge.canKnowAllMembers(host))
      .map((host) => ({ host, play: () => this.#checkMemberList(this.#getNode(host)), canBeAsked: true }));
    return [...turns, ...checks];
  };

  #createHandlers(node: SolutionContext): SolutionHandlers {
    const listMembers = () => this.#listMembers(node);
    const listRing = () => toPairs(this.#ask(node, 'ring')).map(([id, position]) => `n${id} at ${position}`);
    return {
      received: (_, message) => void this.#deliveredPackets.push((message as { id: number }).id),
      requested: (request, operation) => this.#request(node, request, operation as Operation),
      replicas: (key) =>
        this.#ask(node, 'replicas', toHex(key))
          .map(Number)
          .filter((id) => node.nodes.includes(id)),
      records: () => this.#getTable(node),
      state: () => ({ members: listMembers(), ring: listRing() }),
      listMembers,
      listRing,
      hasTable: () => this.#hasTable,
    };
  }

  #getNode(host: number): SolutionContext {
    return must(this.#nodes.get(host), 'node', host);
  }

  #listMembers(node: SolutionContext): readonly { readonly id: number; readonly heartbeat: number }[] {
    return toPairs(this.#ask(node, 'members')).map(([id, beat]) => ({
      id: Number(id),
      heartbeat: Number(beat),
    }));
  }

  #request(node: SolutionContext, request: number, operation: Operation): void {
    this.#knowledge.addRequest(node.id, operation.key);
    const words = [operation.kind, operation.key, getWrittenValue(operation) ?? ''].map(toHex);
    this.#requests.add(node.id, request, operation, () => this.#tell(node, 'request', ...words));
  }

  #getTable(node: SolutionContext): LazyRecords {
    const fetch = (): object =>
      Object.fromEntries(
        toPairs(this.#ask(node, 'table').map(fromHex)).map(([key, stored]) => [
          key,
          // The framework's table reads an empty value as a missing key.
          this.#requests.unwrap(key, stored) || null,
        ]),
      );
    return this.#tables.getOrInsertComputed(
      node.id,
      () => new LazyRecords(this.#keyCounts[node.id - 1] ?? 0, fetch),
    );
  }

  #ask(node: SolutionContext, question: string, ...words: readonly string[]): readonly string[] {
    const { result } = this.#process.ask([question, node.id, node.now(), ...words]);
    if (result instanceof Error) throw result;
    return result;
  }

  #tell(node: SolutionContext, command: string, ...words: readonly (string | number)[]): void {
    // `begin` constructs all nodes, although only this one has started.
    for (const turn of this.#step([command, node.id, node.now(), ...words], node.id, node)) turn.play();
  }

  /**
   * Sends a command, and groups the actions by the node that the last `as` has named.
   * @param player the node that repeats all actions, if not each its own
   */
  #step(command: readonly (string | number)[], firstHost: number, player?: SolutionContext): readonly Turn[] {
    const { actions, result } = this.#process.ask(command);
    const turns = [{ host: firstHost, actions: [] as Action[] }];
    for (const words of actions) {
      const turn = must(turns.at(-1), 'a turn');
      if (words[0] === 'as') turns.push({ host: Number(words[1]), actions: [] });
      else if (words[0] === 'take') this.#take(Number(words[1]), words.slice(2).map(Number));
      else turn.actions.push(this.#readAction(turn.host, words));
    }
    this.#tables.clear();
    if (result instanceof Error)
      turns.at(-1)?.actions.push(() => {
        throw result;
      });
    else {
      const counts = result.map(Number);
      // A node may gain or drop keys without any action.
      for (const [host, node] of [...this.#nodes].sort(([a], [b]) => a - b))
        if (counts[host - 1] !== this.#keyCounts[host - 1])
          turns.push({ host, actions: [() => this.#checkTable(node)] });
      this.#keyCounts = counts;
      this.#hasTable ||= counts.some((count) => count > 0);
    }
    return turns.map(({ host, actions }) => ({
      host,
      canBeAsked: !(result instanceof Error),
      play: () => {
        for (const action of actions) action(player ?? this.#getNode(host));
      },
    }));
  }

  #take(host: number, packets: readonly number[]): void {
    for (const packet of packets) {
      this.#knowledge.addTaken(host, packet);
      this.#requests.addTaken(host, packet);
    }
  }

  /** What a node can know depends on the order in the process, so this follows that before the action is played. */
  #readAction(host: number, [name, first, second, size, content]: readonly string[]): Action {
    if (name === 'print') return (node) => node.print(formatPrint(fromHex(first), Number(second)));
    if (name === 'log') return this.#readLog(host, fromHex(first));
    const to = Number(first);
    const packet = this.#packets.read(host, to, Number(second), Number(size), content && fromHex(content));
    this.#knowledge.addSent(host, packet.id);
    this.#requests.addSent(packet);
    return (node) => node.send(to, packet);
  }

  #readLog(host: number, line: string): Action {
    // A text with a line break becomes several lines of the log.
    const findings = line.split('\n').flatMap((part) => this.#knowledge.checkLine(host, part) ?? []);
    const [change, result] = [readMemberLine(line), readResultLine(line)];
    return (node) => {
      node.log(line);
      for (const finding of findings) node.report(finding);
      if (change && node.nodes.includes(change.member)) node[change.verb](change.member);
      if (result) this.#requests.reportLine(node, result);
    };
  }

  #checkMemberList(node: SolutionContext): void {
    const members = this.#listMembers(node).map(({ id }) => id);
    const finding = this.#knowledge.checkMemberList(node.id, node.now(), members);
    if (finding) node.report(finding);
  }

  #checkTable(node: SolutionContext): void {
    if (!this.#keyCounts[node.id - 1]) return;
    const finding = this.#knowledge.checkTable(node.id, node.now(), this.#getTable(node).keys());
    if (finding) node.report(finding);
  }
}

function formatPrint(text: string, omittedBytes: number): string {
  const lines = text.replace(/\n$/, '');
  if (omittedBytes === 0) return lines;
  return `${lines}${lines && '\n'}[${formatCount(omittedBytes, 'more byte')} not kept; print less]`;
}

function toPairs(words: readonly string[]): readonly (readonly [string, string])[] {
  return words.flatMap((word, index) => (index % 2 === 0 ? [[word, words[index + 1] ?? ''] as const] : []));
}
