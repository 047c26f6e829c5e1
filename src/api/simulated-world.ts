/**
 * The API given to the test function of `simulate`: a client, a clock and fault injection. Each call is
 * recorded as an act (a scheduled request or fault) of the scenario.
 */

import { type Operation, type OperationResult, writtenValue } from '../base/model/operation.ts';
import { runInMacrotask } from '../base/os/run-in-macrotask.ts';
import { badUsage } from '../base/os/user-error.ts';
import { nameServiceHosts } from '../scenario/processes.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { SIGNAL_NAMES } from '../sim/acts/host-controls.ts';
import type { RareEvent } from '../sim/trace/event.ts';
import type { SimulationOptions } from '../sim/world/simulation-options.ts';
import { type AssertionRecorder, withAssertions } from './assertions.ts';
import { InteractiveRun, SetUpError } from './interactive-run.ts';
import { requireInteger } from './options.ts';
import type { TestParts, TestRun } from './test-parts.ts';

/**
 * The result of an operation. `failed` means that it definitely had no effect. `unknown` means that it may
 * have taken effect, or still may.
 */
export interface ClientAnswer {
  readonly kind: 'ok' | 'failed' | 'unknown';
  /** The value that was read or written; `null` if there is none. */
  readonly value: string | null;
  /** The reason if the operation did not succeed. */
  readonly reason?: string;
}

/** A client of the simulated cluster. Its promises resolve in simulated time. */
export interface SimulatedClient {
  read(key: string): Promise<ClientAnswer>;
  create(key: string, value: string): Promise<ClientAnswer>;
  update(key: string, value: string): Promise<ClientAnswer>;
  put(key: string, value: string): Promise<ClientAnswer>;
  delete(key: string): Promise<ClientAnswer>;
  /** Compare-and-set: writes `value` if the key's value is `expected`. In both, `null` means absent. */
  cas(key: string, expected: string | null, value: string | null): Promise<ClientAnswer>;
  /** Returns a client that sends all requests to the given node. */
  at(node: number): SimulatedClient;
}

/** A node number, or a name from `hosts`. */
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
  /** Returns the current time in ticks. For async protocols, a tick is one millisecond. */
  now(): number;
  /** Waits in simulated time. */
  sleep(ticks: number): Promise<void>;
  /** Crashes nodes. They lose everything that was not durable. */
  crash(...nodes: readonly NodeName[]): void;
  /** Kills the processes of services. Their hosts stay up, so connections are closed and no file is lost. */
  kill(...nodes: readonly NodeName[]): void;
  /** Restarts nodes, keeping their disks. */
  restart(...nodes: readonly NodeName[]): void;
  /** Sends a signal to the processes of services, which exit unless they handle it. */
  signal(name: 'SIGTERM' | 'SIGINT' | 'SIGHUP' | 'SIGUSR2' | 'SIGKILL', ...nodes: readonly NodeName[]): void;
  /** Pauses nodes. Packets and timers wait until they continue. */
  pause(...nodes: readonly NodeName[]): void;
  /** Resumes paused nodes. */
  resume(...nodes: readonly NodeName[]): void;
  /**
   * Partitions the network so that nodes only reach their own group. If only one group is given, all other
   * nodes form the second.
   */
  partition(...groups: readonly (readonly NodeName[])[]): void;
  /** Ends all faults and restarts all crashed nodes. */
  heal(): void;
}

/** How long `client` waits for a reply. */
const REQUEST_TIMEOUT_TICKS = 1_000;
/** How long `fetch` waits for a response. Matches undici's `headersTimeout`. */
const FETCH_TIMEOUT_TICKS = 300_000;
/** Equal to the maximum length of a run. */
const MAX_SLEEP_TICKS = 100_000_000;

/** Services are always judged, since their clients and assertions can fail. */
export function isJudged(scenario: Scenario): boolean {
  return scenario.expectations.length > 0 || scenario.system !== undefined;
}

/**
 * Simulates one run driven by `testFunction`.
 * @param startTick the tick at which the function is called
 * @param recorder receives the `always` and `sometimes` assertions of the nodes and of the function
 */
export async function runWithTest(
  scenario: Scenario,
  testFunction: (world: SimulatedWorld) => unknown,
  startTick: number,
  recorder: Pick<AssertionRecorder, 'recordGoal' | 'recordAlwaysPassed'>,
  options: SimulationOptions,
  parts: TestParts | undefined,
): Promise<TestRun> {
  const events: RareEvent[] = [];
  const keepsEvents = isJudged(scenario);
  /** Reply callbacks of in-flight requests, by request number. */
  const replyHandlers = new Map<number, (outcome: OperationResult) => void>();
  const run = new InteractiveRun(scenario, options, parts, (event: RareEvent) => {
    if (keepsEvents) events.push(event);
    if (event.kind === 'noted' && event.note.kind === 'goal-reached') recorder.recordGoal(event.note.goal);
    if (event.kind === 'replied') replyHandlers.get(event.request)?.(event.outcome);
  });
  let isTestDone = false;
  let thrown: { readonly error: unknown } | undefined;
  const assertions = {
    ...recorder,
    expectEventually: (condition: () => unknown, error: Error) => run.expectEventually(condition, error),
  };
  const testDone = withAssertions(assertions, async () => {
    const world = createWorld(run, scenario, replyHandlers, parts);
    const waitUntil = (isDue: () => boolean) =>
      new Promise<void>((resolve) => void run.wakeWhen(isDue, resolve));
    if (!run.isReady) await waitUntil(() => run.isReady);
    if (startTick > 0) await world.sleep(startTick);
    await testFunction(world);
    if (!run.haveClientsEnded) await waitUntil(() => run.haveClientsEnded);
  })
    .catch((error: unknown) => {
      thrown = { error };
    })
    .finally(() => {
      isTestDone = true;
    });
  try {
    await run.play(() => isTestDone);
    await testDone;
    // Ending plays ticks, which for services is impossible inside a promise callback.
    if (thrown === undefined) await runInMacrotask(() => run.end());
  } catch (error) {
    if (!(error instanceof SetUpError)) thrown = { error };
  } finally {
    run.close();
  }
  return { scenario: run.recordedScenario, events, ...(thrown === undefined ? {} : { thrown }) };
}

function createWorld(
  run: InteractiveRun,
  scenario: Scenario,
  replyHandlers: Map<number, (outcome: OperationResult) => void>,
  parts: TestParts | undefined,
): SimulatedWorld {
  const { hosts, seed } = scenario;
  const nodes = hosts.map(({ number }) => number);
  const toNodeNumber = createNodeResolver(scenario);
  const sendOperation = createOperationSender(run, replyHandlers);
  const sendWithTimeout: SendWithTimeout = async (operation, host) => ({
    value: null,
    ...(await sendOperation(operation, host, createTimeout(run, REQUEST_TIMEOUT_TICKS))),
  });
  return {
    seed,
    nodes,
    client: createClient(sendWithTimeout, toNodeNumber),
    hosts: nameServiceHosts(hosts),
    fetch:
      parts?.createFetch(scenario, {
        isDown: (host) => run.getBootCount(host) === undefined,
        sendOperation: (operation, host) => sendOperation(operation, host, createFetchTimeout(run, host)),
      }) ?? (() => Promise.reject(badUsage('fetch is for services; use client'))),
    now: () => run.now,
    sleep: async (ticks) => {
      requireInteger('sleep', ticks, 0, MAX_SLEEP_TICKS);
      await new Promise<void>((resolve) => void run.wakeAfter(ticks, resolve));
    },
    ...createFaultControls(run, scenario),
  };
}

/** Returns a function that converts a `NodeName` to its number, and rejects an unknown one. */
function createNodeResolver(scenario: Scenario): (node: NodeName) => number {
  const names = nameServiceHosts(scenario.hosts);
  const numbers = scenario.hosts.map(({ number }) => number);
  return (node) => {
    // Hosts are numbered from 1. Anything that is neither a name nor a number fails the check below.
    const number = typeof node === 'string' ? names.indexOf(node) + 1 : node;
    if (numbers.includes(number)) return number;
    const allowed = (scenario.system ? names : numbers).join(', ');
    const hint = Array.isArray(node) ? ', as separate arguments instead of an array' : '';
    throw badUsage(`there is no node ${JSON.stringify(node)}; allowed: ${allowed}${hint}`);
  };
}

type FaultControls = Pick<
  SimulatedWorld,
  'crash' | 'kill' | 'restart' | 'signal' | 'pause' | 'resume' | 'partition' | 'heal'
>;

/** Creates the methods that inject faults. Each adds one act to the run. */
function createFaultControls(run: InteractiveRun, scenario: Scenario): FaultControls {
  const allNodes = scenario.hosts.map(({ number }) => number);
  const toNodeNumber = createNodeResolver(scenario);
  const select = (nodes: readonly NodeName[]) =>
    ({ kind: 'numbers', numbers: nodes.map(toNodeNumber) }) as const;
  const selectToEnd = (nodes: readonly NodeName[]) => {
    run.allowRerun(select(nodes).numbers);
    return select(nodes);
  };
  // A group that is not an array is passed through, for `completeGroups` to reject.
  const toGroupNumbers = (group: readonly NodeName[]): readonly number[] =>
    Array.isArray(group) ? group.map(toNodeNumber) : (group as readonly number[]);
  return {
    crash: (...nodes) => run.addAct(() => ({ kind: 'crash', hosts: selectToEnd(nodes) })),
    restart: (...nodes) =>
      run.addAct(() => ({ kind: 'restart', hosts: selectToEnd(nodes), disk: { kind: 'kept' } })),
    kill: (...nodes) => {
      if (!scenario.system) throw badUsage('only services have a process apart from their host; use crash');
      run.addAct(() => ({ kind: 'kill', hosts: selectToEnd(nodes) }));
    },
    signal: (name, ...nodes) => {
      if (!scenario.system || !SIGNAL_NAMES.includes(name))
        throw badUsage(
          `the signal is ${JSON.stringify(name)}; allowed, for services only: ${SIGNAL_NAMES.join(', ')}`,
        );
      run.addAct(() => ({ kind: 'signal', name, hosts: select(nodes) }));
    },
    pause: (...nodes) => run.addAct(() => ({ kind: 'pause', hosts: select(nodes) })),
    resume: (...nodes) => run.addAct(() => ({ kind: 'resume', hosts: select(nodes) })),
    partition: (...groups) =>
      run.addAct((actNumber) => ({
        kind: 'install-fault',
        fault: actNumber,
        linkFault: {
          kind: 'partition',
          groups: completeGroups(groups.map(toGroupNumbers), allNodes),
          oneWay: false,
        },
      })),
    heal: () => run.addAct(() => ({ kind: 'heal' })),
  };
}

/** Polled after each tick to see whether the client should stop waiting for a reply. */
type HasGivenUp = () => boolean;

function createTimeout(run: InteractiveRun, ticks: number): HasGivenUp {
  const deadline = run.now + ticks;
  return () => run.now >= deadline;
}

/** Gives up on an HTTP request when it times out, or when the host stops or restarts after receiving it. */
function createFetchTimeout(run: InteractiveRun, host: number): HasGivenUp {
  const hasTimedOut = createTimeout(run, FETCH_TIMEOUT_TICKS);
  let receivingBoot: number | undefined;
  return () => {
    const boot = run.getBootCount(host);
    receivingBoot ??= boot;
    return boot === undefined || boot !== receivingBoot || hasTimedOut();
  };
}

/** Sends an operation to `host`, or to any running host if `host` is undefined. */
type SendOperation = (
  operation: Operation,
  host: number | undefined,
  hasGivenUp: HasGivenUp,
) => Promise<OperationResult>;

/** Creates a sender that schedules each operation as an act, and resolves after the tick of its reply. */
function createOperationSender(
  run: InteractiveRun,
  replyHandlers: Map<number, (result: OperationResult) => void>,
): SendOperation {
  let nextRequest = 0;
  return (operation, host, hasGivenUp) => {
    const request = nextRequest;
    nextRequest += 1;
    const receiver = host === undefined ? {} : { by: host };
    // For a write, an act's `expected` is the written value. For a read it is null, which checks nothing.
    const expected = writtenValue(operation);
    run.addAct(() => ({ kind: 'request', request, operation, expected, ...receiver }));
    return new Promise((resolve) => {
      const finish = (result: OperationResult): void => {
        cancelTimeout();
        replyHandlers.delete(request);
        run.continueAfterTick(() => resolve(result));
      };
      const cancelTimeout = run.wakeWhen(hasGivenUp, () => finish({ kind: 'unknown', reason: 'timeout' }));
      replyHandlers.set(request, finish);
    });
  };
}

/** Validates the groups of a partition. If there is only one, adds the remaining nodes as a second. */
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

type SendWithTimeout = (operation: Operation, host: number | undefined) => Promise<ClientAnswer>;

/** @param host receives all requests; by default, any running host */
function createClient(
  sendWithTimeout: SendWithTimeout,
  toNodeNumber: (node: number) => number,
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
    // The callers below build well-formed operations, and the loop has checked the values they were given.
    return sendWithTimeout(operation as unknown as Operation, host);
  };
  return {
    read: (key) => send({ kind: 'read', key }),
    create: (key, value) => send({ kind: 'create', key, value }),
    update: (key, value) => send({ kind: 'update', key, value }),
    put: (key, value) => send({ kind: 'put', key, value }),
    delete: (key) => send({ kind: 'delete', key }),
    cas: (key, expected, value) => send({ kind: 'cas', key, expected, value }),
    at: (node) => createClient(sendWithTimeout, toNodeNumber, toNodeNumber(node)),
  };
}
