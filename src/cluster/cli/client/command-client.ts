import { type Answer, Client, type ClientOptions } from '../../client/client.ts';
import { Connections } from '../../client/connections.ts';
import { err } from './escaped-output.ts';

const ADVICE_TIMEOUT_MS = 2_000;

/** The client of a command. It can also show what a node's `/ready` advises its operator to do. */
export class CommandClient extends Client {
  readonly #options: ClientOptions;
  #lastAdvice = '';

  constructor(options: ClientOptions) {
    super({ ...options, onWarning: (warning) => err.line(`warning: ${warning}`) });
    this.#options = options;
  }

  /** A command prints a refusal, and derives its exit status from it. */
  protected override checkAnswer<Result extends Answer>(answer: Result): Result {
    return answer;
  }

  /**
   * Prints why a node is not ready, and its warning, unless they are the same as last time.
   * @param printed a message that the user has just got, and that may already quote them
   */
  async printAdvice(address = this.#options.nodes[0] ?? '', printed = ''): Promise<void> {
    const { token, ca } = this.#options;
    // `ask` would take the 503 for a failure, and try other nodes.
    const connections = new Connections({ token, ca, connections: 1 });
    const deadline = performance.now() + ADVICE_TIMEOUT_MS;
    const result = await connections.send({
      method: 'GET',
      path: '/ready',
      headers: {},
      body: undefined,
      address,
      deadline,
    });
    await connections.close();
    if (result.kind !== 'answered') return;
    const { detail = '', warning = '' } = (result.answer.body ?? {}) as Partial<Record<string, string>>;
    if (detail + warning === this.#lastAdvice) return;
    this.#lastAdvice = detail + warning;
    if (!printed.includes(detail)) err.line(`${address} is not ready: ${detail}`);
    if (!printed.includes(warning)) err.line(`${address} warns: ${warning}`);
  }
}
