/** Has a workload's operations done by the user's adapter, and turns what it returns or throws into their results. */

import { inspect } from 'node:util';
import { UNAVAILABLE } from '../../../../base/model/operation.ts';
import type { Answer, ClientRequest } from '../../../../scenario/protocol.ts';
import { type Reject, toText } from '../../../../sim/workloads/adapter-function.ts';
import { DELETED_KEY } from '../../../../sim/workloads/workload-plan.ts';
import { CustomProtocolError } from '../../../../systems/sandbox/custom-protocol-error.ts';
import { getMessage } from '../../../../systems/sandbox/error-context.ts';
import type { AdapterCall } from '../../kernel/program.ts';
import type { StoreExchange } from '../../responses/response-kind.ts';
import { addLoadAdvice } from '../process/load-advice.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import type { AdapterContext } from './adapter.ts';

/** The module to which the bundle of an adapter passes its exports. */
export const ADAPTER_HOOK = 'orrery-sim/adapter';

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
  call<Outcome>(
    call: AdapterCall<Outcome>,
    context: AdapterContext,
    reply: (outcome: Outcome, exchange?: StoreExchange) => void,
  ): void {
    const functions = this.#functions;
    if (functions === undefined) return void this.#waiting.push(() => this.call(call, context, reply));
    const { name, fields, ifMissing } = call;
    const run = functions[name];
    if (typeof run !== 'function') {
      if (ifMissing !== undefined) return reply(ifMissing);
      throw new CustomProtocolError(
        `the adapter has no function ${name}; export one${call.fromError ? '' : ', or choose a workload kind without it'}`,
      );
    }
    const fail = (problem: string, isSilent = false): void => {
      const text = `${name} ${fields['key'] ?? `at ${context.host}`} ${problem}`;
      if (call.fromError !== undefined) return reply(call.fromError(`${name} ${problem}`));
      this.#process.record({ kind: 'process-remark', text, failed: name });
      reply(call.ifThrown, isSilent ? { text } : undefined);
    };
    void new Promise((resolve) => resolve(run.call(functions, { ...fields, ...context }))).then(
      (result) => {
        const error = findReturnedError(result);
        if (error !== undefined) return fail(`returns ${error}`);
        reply(
          call.toOutcome(
            result instanceof Uint8Array ? Buffer.from(result).toString() : result,
            (allowed) => {
              throw new CustomProtocolError(
                `the adapter's ${name} returned ${inspect(result, { depth: Array.isArray(result) ? 2 : 0 })}; return ${allowed}`,
              );
            },
          ),
        );
      },
      (error: unknown) => {
        addLoadAdvice(error, this.#process.plan);
        fail(`throws ${getMessage(error)}`, isConnectionError(error));
      },
    );
  }
}

const CONNECTION_CODE = /^(?:ECONN\w+|EPIPE|ETIMEDOUT|UND_ERR_(?:SOCKET|\w+_TIMEOUT))$/;

function isConnectionError(error: unknown): boolean {
  const { name, code, cause } = Object(error) as Readonly<Record<string, unknown>>;
  return name === 'TimeoutError' || CONNECTION_CODE.test(String(code ?? Object(cause).code));
}

/** `fetch` and other HTTP clients return a refusal instead of throwing it. */
function findReturnedError(result: unknown): string | undefined {
  if (Error.isError(result)) return `the error ${result.message}`;
  const { statusCode, status = statusCode, headers } = Object(result) as Readonly<Record<string, unknown>>;
  return typeof status === 'number' && headers !== undefined && status >= 300
    ? `a response with the status ${status}`
    : undefined;
}

/** Why each conditional write has no effect. */
const REFUSALS = { cas: 'mismatch', create: 'exists', update: 'not-found', delete: 'not-found' } as const;

export function fromOperation(operation: ClientRequest): AdapterCall<Answer> {
  const { kind, ...fields } = operation;
  const toOutcome = (result: unknown, reject: Reject): Answer => {
    if (kind === 'read') {
      const value = toText(result, reject);
      return value === null ? { kind: 'failed', reason: 'not-found' } : { kind: 'ok', value };
    }
    // Rounds delete with any adapter that can, and do not ask whether the key had a value.
    if (kind !== 'put' && typeof result !== 'boolean' && !DELETED_KEY.test(operation.key))
      reject('true if it has changed the key, and false if not');
    if (result === false) return kind === 'put' ? UNAVAILABLE : { kind: 'failed', reason: REFUSALS[kind] };
    return { kind: 'ok', value: 'value' in operation ? operation.value : null };
  };
  return {
    name: kind,
    fields,
    toOutcome,
    ifThrown: kind === 'read' ? UNAVAILABLE : { kind: 'unknown', reason: 'timeout' },
  };
}
