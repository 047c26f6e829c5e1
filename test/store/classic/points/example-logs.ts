import type { OperationKind } from '../../../../src/base/model/operation.ts';

/** One line of a log made by hand, without header and blanks. */
export type ExampleLog = readonly string[];

function line(node: number, tick: number, text: string): string {
  return `${node}.0.0.0:0 [${tick}] ${text}`;
}

export function removal(observer: number, subject: number, tick: number): string {
  return line(observer, tick, `Node ${subject}.0.0.0:0 removed at time ${tick}`);
}

export function joining(observer: number, subject: number, tick: number): string {
  return line(observer, tick, `Node ${subject}.0.0.0:0 joined at time ${tick}`);
}

export function failure(node: number, tick: number): string {
  return line(node, tick, `Node failed at time=${tick}`);
}

function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i + 1);
}

function group(nodes: number): ExampleLog {
  return numbers(nodes).flatMap((node) => [line(node, 0, 'APP'), line(node, 0, 'APP MP2')]);
}

function joins(nodes: number, observers: readonly number[]): ExampleLog {
  return observers.flatMap((a) => numbers(nodes).flatMap((b) => (a === b ? [] : [joining(a, b, 3)])));
}

/**
 * A group in which everybody sees everybody join, `failed` fail at 100, and all survivors remove them at 121.
 * @param observers whose sight of the joins is logged
 */
export function membershipLog(
  nodes: number,
  failed: readonly number[],
  observers: readonly number[] = numbers(nodes),
): ExampleLog {
  const survivors = numbers(nodes).filter((node) => !failed.includes(node));
  return [
    ...group(nodes),
    ...joins(nodes, observers),
    ...failed.map((node) => failure(node, 100)),
    ...survivors.flatMap((survivor) => failed.map((node) => removal(survivor, node, 121))),
  ];
}

interface MadeOperation {
  readonly verb: OperationKind;
  readonly tick: number;
  readonly key: string;
  readonly value: string | null;
  readonly coordinator: number;
  readonly servers: readonly number[];
  readonly replicas: 'success' | 'fail';
  readonly result: 'success' | 'fail';
}

/** The lines of one operation: asked, answered by each server, decided. */
function operationLines(operation: MadeOperation, transId: number): ExampleLog {
  const { verb, tick, key, value, coordinator, servers, replicas, result } = operation;
  const valueText = value === null ? '' : ` VALUE: ${value}`;
  const answer = (result: string, delay: number): string => {
    const hasNoValue = value === null || verb === 'delete' || (verb === 'read' && result === 'fail');
    const placeText = `at time ${tick + delay}, transID=${transId}, key=${key}`;
    return `${verb} ${result} ${placeText}${hasNoValue ? '' : `, value=${value}`}`;
  };
  return [
    line(coordinator, tick, `${verb.toUpperCase()} OPERATION KEY: ${key}${valueText} at time: ${tick}`),
    ...servers.map((node) => line(node, tick + 1, `server: ${answer(replicas, 1)}`)),
    line(coordinator, tick + 2, `coordinator: ${answer(result, 2)}`),
  ];
}

const DEFAULTS = { coordinator: 1, replicas: 'success', result: 'success' } as const;

function pair(index: number): { readonly key: string; readonly value: string } {
  return { key: `key${String(index).padStart(2, '0')}`, value: `value${index}` };
}

function creates(servers: readonly number[]): readonly MadeOperation[] {
  return numbers(100).map((index) => ({
    ...DEFAULTS,
    ...pair(index - 1),
    verb: 'create',
    tick: 100,
    servers,
  }));
}

function storeLog(nodes: number, steps: readonly (MadeOperation | string)[]): ExampleLog {
  let operationCount = 0;
  const lines = steps.flatMap((step) => {
    if (typeof step === 'string') return [step];
    operationCount += 1;
    return operationLines(step, operationCount - 1);
  });
  return [...group(nodes), ...lines];
}

export function createLog(nodes: number): ExampleLog {
  return storeLog(nodes, creates(numbers(Math.min(3, nodes))));
}

export function deleteLog(nodes: number): ExampleLog {
  const servers = numbers(Math.min(3, nodes));
  const deletion = { ...DEFAULTS, verb: 'delete', tick: 150, servers } as const;
  return storeLog(nodes, [
    ...creates(servers),
    ...numbers(50).map((nth) => ({ ...deletion, ...pair(nth) })),
    { ...deletion, key: 'invalidKey', value: null, replicas: 'fail', result: 'fail' },
  ]);
}

/** READ or UPDATE in a group of ten: replicas 2, 3, 4, then 2, 3, 5, then 2, 6, 7; node 8 is the bystander. */
export function logWithFailures(verb: 'read' | 'update'): ExampleLog {
  const { key, value } = pair(verb === 'read' ? 0 : 1);
  const operation = { ...DEFAULTS, verb, key, value: verb === 'read' ? value : 'newValue' };
  const invalid = { verb, key: 'invalidKey', value: verb === 'read' ? null : 'invalidValue', coordinator: 1 };
  return storeLog(10, [
    ...creates([2, 3, 4]),
    { ...operation, tick: 150, servers: [2, 3, 4] },
    failure(4, 175),
    { ...operation, tick: 175, servers: [2, 3] },
    failure(5, 225),
    failure(3, 225),
    { ...operation, tick: 225, servers: [2], result: 'fail' },
    { ...operation, tick: 275, servers: [2, 6, 7] },
    failure(8, 285),
    { ...operation, tick: 285, servers: [2, 6, 7] },
    { ...invalid, tick: 285, servers: [9, 10, 1], replicas: 'fail', result: 'fail' },
  ]);
}
