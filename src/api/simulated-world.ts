/** What the test function of `simulate` gets: a client, a clock and faults. Each call becomes an act of the run. */
import { badUsage } from '../cli/user-error.ts';
import type { Operation, OperationResult } from '../core/operation.ts';
import { writtenValue } from '../core/operation.ts';
import { SIGNAL_NAMES } from '../scenario/faults/hosts/host-controls.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { formatHostNames } from '../scenario/services.ts';
import { runInMacrotask } from '../sweep/run-in-macrotask.ts';
import type { RareEvent } from '../trace/event.ts';
import type { AssertionRecorder } from './assertions.ts';
import { withAssertions } from './assertions.ts';
import { InteractiveRun } from './interactive-run.ts';
import { requireInteger } from './options.ts';
import { createSimulatedFetch } from './simulated-fetch.ts';

/**
 * The result of an operation. `failed`: it has not happened and never will. `unknown`: it may have happened, or
 * may still happen.
 */
export interface ClientAnswer {
  readonly kind: 'ok' | 'failed' | 'unknown';
  /** The value that was read or written; `null` if there is none. */
  readonly value: string | null;
  /** The reason if the operation did not succeed. */
  readonly reason?: string;
}

/** A client of the simulated cluster. It waits in simulated time. */
export interface SimulatedClient {
  read(key: string): Promise<ClientAnswer>;
  create(key: string, value: string): Promise<ClientAnswer>;
  update(key: string, value: string): Promise<ClientAnswer>;
  put(key: string, value: string): Promise<ClientAnswer>;
  delete(key: string): Promise<ClientAnswer>;
  /** Writes `value` if the key has the value `expected`. `null` stands for an absent key in both parameters. */
  cas(key: string, expected: string | null, value: string | null): Promise<ClientAnswer>;
  /** A client that sends requests only to this node. */
  at(node: number): SimulatedClient;
}

/** The number of a node, or the name of its host if it runs a service. */
export type NodeName = number | string;

/** What a test can do in a simulated cluster. Time only advances while the test waits for it. */
export interface SimulatedWorld {
  /** The seed of this run. */
  readonly seed: number;
  /** The numbers of all nodes. */
  readonly nodes: readonly number[];
  /** A client that sends requests to any running node. */
  readonly client: SimulatedClient;
  /** The names of all hosts: shop1, shop2 … for services, otherwise n1, n2 … */
  readonly hosts: readonly string[];
  /**
   * Sends an HTTP request to a service, such as `http://shop/buy`, or to one of its hosts, such as
   * `http://shop2/buy`.
   */
  readonly fetch: typeof fetch;
  /** The current time. Unit: ticks, which are milliseconds for asynchronous protocols. */
  now(): number;
  /** Waits in simulated time. */
  sleep(ticks: number): Promise<void>;
  /** Crashes nodes. They lose everything that was not durable. */
  crash(...nodes: readonly NodeName[]): void;
  /** Starts nodes again with their disks. */
  restart(...nodes: readonly NodeName[]): void;
  /** Sends a signal to the processes of services, which exit unless they handle it. */
  signal(name: 'SIGTERM' | 'SIGINT' | 'SIGHUP' | 'SIGUSR2' | 'SIGKILL', ...nodes: readonly NodeName[]): void;
  /** Pauses nodes. Packets and timers wait until they continue. */
  pause(...nodes: readonly NodeName[]): void;
  /** Continues paused nodes. */
  resume(...nodes: readonly NodeName[]): void;
  /**
   * Divides the network: nodes only reach those of their own group. If one group is given, all other nodes form
   * the second.
   */
  partition(...groups: readonly (readonly NodeName[])[]): void;
  /** Ends all faults, and starts all crashed nodes. */
  heal(): void;
}

/** Timeout of clients. Unit: ticks. */
const REQUEST_TIMEOUT_TICKS = 1_000;
/** How long `fetch` waits for a response. Unit: ticks. Source: undici, `headersTimeout`. */
const FETCH_TIMEOUT_TICKS = 300_000;
/** The longest sleep: no run has more ticks. */
const MAX_SLEEP_TICKS = 100_000_000;

/** A run with a test function. */
export interface TestRun {
  /** The run as a scenario without the function. */
  readonly scenario: Scenario;
  /** For checkers. Empty if the scenario expects nothing. */
  readonly events: readonly RareEvent[];
  /** The error of the test function or the protocol. */
  readonly thrown?: { readonly error: unknown };
}

/**
 * Executes a run together with `testFunction`.
 * @param startTick when the function is called
 * @param recorder receives the conditions of nodes and of the function, and the places that they reach
 */
export async function runWithTest(
  scenario: Scenario,
  testFunction: (world: SimulatedWorld) => unknown,
  startTick: number,
  recorder: Pick<AssertionRecorder, 'recordGoal' | 'recordPassed'>,
): Promise<TestRun> {
  const events: RareEvent[] = [];
  const isJudged = scenario.expectations.length > 0;
  const replies = new Map<number, (outcome: OperationResult) => void>();
  const run = new InteractiveRun(scenario, (event: RareEvent) => {
    if (isJudged) events.push(event);
    if (event.kind === 'noted' && event.note.kind === 'said') recorder.recordGoal(event.note.text);
    if (event.kind === 'replied') replies.get(event.request)?.(event.outcome);
  });
  let isOver = false;
  let thrown: { readonly error: unknown } | undefined;
  const assertions = {
    ...recorder,
    expectEventually: (condition: () => unknown, error: Error) => run.expectEventually(condition, error),
  };
  const testDone = withAssertions(assertions, async () => {
    const world = createWorld(run, scenario, replies);
    if (startTick > 0) await world.sleep(startTick);
    return testFunction(world);
  })
    .catch((error: unknown) => {
      thrown = { error };
    })
    .finally(() => {
      isOver = true;
    });
  try {
    await run.play(() => isOver);
    await testDone;
    if (thrown === undefined) await runInMacrotask(() => run.end());
  } catch (error) {
    thrown = { error };
  } finally {
    run.close();
  }
  return { scenario: run.recordedScenario, events, ...(thrown === undefined ? {} : { thrown }) };
}

function createWorld(
  run: InteractiveRun,
  scenario: Scenario,
  replies: Map<number, (outcome: OperationResult) => void>,
): SimulatedWorld {
  const { hosts, seed } = scenario;
  const names = formatHostNames(hosts);
  const nodes = hosts.map(({ number }) => number);
  const isService = hosts[0]?.process !== undefined;
  const getNumber = (node: NodeName): number => {
    const number = isService && typeof node === 'string' ? names.indexOf(node) + 1 : (node as number);
    if (nodes.includes(number)) return number;
    const allowed = (isService ? names : nodes).join(', ');
    const hint = Array.isArray(node) ? ', not in a list' : '';
    throw badUsage(`there is no node ${JSON.stringify(node)}; allowed: ${allowed}${hint}`);
  };
  const getNumbers = (hostNames: readonly NodeName[]): readonly number[] => hostNames.map(getNumber);
  const getGroupNumbers = (group: readonly NodeName[]): readonly number[] =>
    Array.isArray(group) ? group.map(getNumber) : (group as readonly number[]);
  const createHostFault =
    (kind: 'crash' | 'pause' | 'resume') =>
    (...hostNames: readonly NodeName[]): void =>
      run.addAct(() => ({ kind, hosts: { kind: 'numbers', numbers: getNumbers(hostNames) } }));
  const sendOperation = createOperationSender(run, replies);
  return {
    seed,
    nodes,
    client: createClient(
      (operation, host) =>
        sendOperation(operation, host, createTimeout(run, REQUEST_TIMEOUT_TICKS)).then((outcome) => ({
          value: null,
          ...outcome,
        })),
      getNumber,
    ),
    hosts: names,
    fetch: createSimulatedFetch(scenario, {
      isDown: (host) => run.getIncarnation(host) === undefined,
      send: (operation, host) => sendOperation(operation, host, watchConnection(run, host)),
    }),
    now: () => run.now,
    sleep: async (ticks) => {
      requireInteger('sleep', ticks, 0, MAX_SLEEP_TICKS);
      await new Promise<void>((resolve) => void run.wakeAfter(ticks, resolve));
    },
    crash: createHostFault('crash'),
    restart: (...numbers) =>
      run.addAct(() => ({
        kind: 'restart',
        hosts: { kind: 'numbers', numbers: getNumbers(numbers) },
        disk: { kind: 'kept' },
      })),
    signal: (name, ...hostNames) => {
      if (!isService || !SIGNAL_NAMES.includes(name))
        throw badUsage(
          `the signal is ${JSON.stringify(name)}; allowed, for services only: ${SIGNAL_NAMES.join(', ')}`,
        );
      run.addAct(() => ({
        kind: 'signal',
        name,
        hosts: { kind: 'numbers', numbers: getNumbers(hostNames) },
      }));
    },
    pause: createHostFault('pause'),
    resume: createHostFault('resume'),
    partition: (...groups) =>
      run.addAct((fault) => ({
        kind: 'install-fault',
        fault,
        linkFault: {
          kind: 'partition',
          groups: completeGroups(groups.map(getGroupNumbers), nodes),
          oneWay: false,
        },
      })),
    heal: () => run.addAct(() => ({ kind: 'heal' })),
  };
}

/** Whether a client gives up. Evaluated after each tick. */
type HasGivenUp = () => boolean;

function createTimeout(run: InteractiveRun, ticks: number): HasGivenUp {
  const deadline = run.now + ticks;
  return () => run.now >= deadline;
}

/** A request over HTTP waits long, but not for a host that is down or has restarted since it got the request. */
function watchConnection(run: InteractiveRun, host: number): HasGivenUp {
  const isLate = createTimeout(run, FETCH_TIMEOUT_TICKS);
  let receiver: number | undefined;
  return () => {
    const incarnation = run.getIncarnation(host);
    receiver ??= incarnation;
    return incarnation === undefined || incarnation !== receiver || isLate();
  };
}

/** Sends an operation to one host, or if that is undefined to any. */
type SendOperation = (
  operation: Operation,
  host: number | undefined,
  hasGivenUp: HasGivenUp,
) => Promise<OperationResult>;

/** Each operation becomes an act of the scenario. Its result is passed on after the tick in which it arrives. */
function createOperationSender(
  run: InteractiveRun,
  replies: Map<number, (result: OperationResult) => void>,
): SendOperation {
  let nextRequest = 0;
  return (operation, host, hasGivenUp) => {
    const request = nextRequest;
    nextRequest += 1;
    const receiver = host === undefined ? {} : { by: host };
    const expected = writtenValue(operation);
    run.addAct(() => ({ kind: 'request', request, operation, expected, ...receiver }));
    return new Promise((resolve) => {
      const finish = (result: OperationResult): void => {
        cancelTimeout();
        replies.delete(request);
        run.continueAfterTick(() => resolve(result));
      };
      const cancelTimeout = run.wakeWhen(hasGivenUp, () => finish({ kind: 'unknown', reason: 'timeout' }));
      replies.set(request, finish);
    });
  };
}

/** @throws UserError if the groups divide nothing */
function completeGroups(
  groups: readonly (readonly number[])[],
  nodes: readonly number[],
): readonly (readonly number[])[] {
  const allowed = 'allowed: lists of nodes, such as partition([1], [2, 3])';
  const invalidGroup = groups.find((group) => !Array.isArray(group) || group.length === 0);
  if (invalidGroup !== undefined || groups.length === 0)
    throw badUsage(`a group of a partition is ${JSON.stringify(invalidGroup)}; ${allowed}`);
  const listedNodes = groups.flat();
  const duplicateNode = listedNodes.find((node, index) => listedNodes.indexOf(node) !== index);
  if (duplicateNode !== undefined)
    throw badUsage(`node ${duplicateNode} is in two groups of a partition; ${allowed}`);
  if (groups.length > 1) return groups;
  const otherNodes = nodes.filter((node) => !listedNodes.includes(node));
  if (otherNodes.length === 0) throw badUsage(`a partition has all nodes in one group; ${allowed}`);
  return [...groups, otherNodes];
}

type SendForAnswer = (operation: Operation, host: number | undefined) => Promise<ClientAnswer>;

function createClient(
  sendOperation: SendForAnswer,
  requireNode: (node: number) => number | undefined,
  host?: number,
): SimulatedClient {
  const send = async (operation: Readonly<Record<string, string | null>>): Promise<ClientAnswer> => {
    const { kind } = operation;
    for (const [name, text] of Object.entries(operation)) {
      const mayBeNull = kind === 'cas' && name !== 'key';
      if (typeof text !== 'string' && !(mayBeNull && text === null))
        throw badUsage(
          `${kind}: ${name} is ${JSON.stringify(text)}; allowed: a text${mayBeNull ? ' or null' : ''}`,
        );
    }
    return sendOperation(operation as unknown as Operation, host);
  };
  return {
    read: (key) => send({ kind: 'read', key }),
    create: (key, value) => send({ kind: 'create', key, value }),
    update: (key, value) => send({ kind: 'update', key, value }),
    put: (key, value) => send({ kind: 'put', key, value }),
    delete: (key) => send({ kind: 'delete', key }),
    cas: (key, expected, value) => send({ kind: 'cas', key, expected, value }),
    at: (node) => createClient(sendOperation, requireNode, requireNode(node)),
  };
}
