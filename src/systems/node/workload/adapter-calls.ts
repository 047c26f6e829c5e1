/** Has a workload's operations done by the user's adapter, and turns what it returns or throws into their results. */
import { inspect } from 'node:util';
import type { AdapterOperation } from '../../../sim/scenario/adapter.ts';
import type { Answer, ClientRequest } from '../../../sim/scenario/protocol.ts';
import { getMessage } from '../../sandbox/error-context.ts';
import type { ServiceProcess } from '../process/service-process.ts';

/** The module to which the bundle of an adapter passes its exports. */
export const ADAPTER_HOOK = 'orrery-sim/adapter';

/** Why each conditional write has no effect. */
const REFUSALS = { cas: 'mismatch', create: 'exists', update: 'not-found', delete: 'not-found' } as const;

type Functions = Readonly<Record<string, unknown>>;

export class AdapterCalls {
  readonly #process: ServiceProcess;
  /** Undefined while the adapter waits at a top-level `await`. */
  #functions: Functions | undefined;
  readonly #waiting: (() => void)[] = [];

  constructor(process: ServiceProcess) {
    this.#process = process;
  }

  setExports(exports: Functions): void {
    const { default: main } = exports;
    this.#functions = typeof main === 'object' && main !== null ? (main as Functions) : exports;
    for (const call of this.#waiting.splice(0)) call();
  }

  /** A mistake of the adapter itself, unlike an error of the system, is an uncaught error and ends the run. */
  call(
    operation: ClientRequest,
    route: Omit<AdapterOperation, 'key'>,
    reply: (answer: Answer) => void,
  ): void {
    const functions = this.#functions;
    if (functions === undefined) return void this.#waiting.push(() => this.call(operation, route, reply));
    const { kind, ...fields } = operation;
    const run = functions[kind];
    if (typeof run !== 'function')
      throw new Error(
        `the adapter has no function ${kind}; export one, or choose a workload kind without it`,
      );
    void new Promise((resolve) => resolve(run.call(functions, { ...fields, ...route }))).then(
      (result) => reply(toAnswer(operation, result)),
      (error: unknown) => {
        this.#process.record({
          kind: 'process-remark',
          text: `${kind} ${operation.key} throws ${getMessage(error)}`,
        });
        reply(
          kind === 'read'
            ? { kind: 'failed', reason: 'unavailable' }
            : { kind: 'unknown', reason: 'timeout' },
        );
      },
    );
  }
}

function toAnswer(operation: ClientRequest, result: unknown): Answer {
  const { kind } = operation;
  const reject = (allowed: string): never => {
    throw new Error(`the adapter's ${kind} returned ${inspect(result, { depth: 0 })}; return ${allowed}`);
  };
  if (kind === 'read') {
    if (result === null || result === undefined) return { kind: 'failed', reason: 'not-found' };
    if (result instanceof Uint8Array) return { kind: 'ok', value: Buffer.from(result).toString() };
    const isText = typeof result === 'string' || typeof result === 'number';
    return isText ? { kind: 'ok', value: `${result}` } : reject('the value as a string, or null');
  }
  if (kind !== 'put' && typeof result !== 'boolean')
    reject('true if it has changed the key, and false if not');
  if (result === false) return { kind: 'failed', reason: kind === 'put' ? 'unavailable' : REFUSALS[kind] };
  return { kind: 'ok', value: 'value' in operation ? operation.value : null };
}
