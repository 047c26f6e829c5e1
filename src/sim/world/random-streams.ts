import { openStream as openSeededStream, type RandomStream } from '../../base/lib/random.ts';
import type { Future } from '../scenario/scenario.ts';

interface OpenStream {
  readonly name: string;
  readonly stream: { -readonly [Part in keyof RandomStream]: RandomStream[Part] };
}

/**
 * Hands out the named random streams of one run, all derived from its seed.
 *
 * A scenario can name a "future": an alternative continuation from some tick on. At that tick, every stream
 * is rekeyed in place. Runs with the same seed but different futures are identical before that tick and
 * diverge after.
 */
export class RandomStreams {
  readonly #seed: number;
  readonly #future: Future | undefined;
  /** The streams to rekey when the future begins. Empty after that, and in runs without a future. */
  #openStreams: OpenStream[] = [];
  /** Prepended to stream names: empty at first, and for example `future/3/` once future 3 has begun. */
  #prefix = '';

  constructor(seed: number, future?: Future) {
    this.#seed = seed;
    this.#future = future;
    if (future?.from === 0) this.#switchToFuture(future.number);
  }

  /** Opens the stream with a path-like name such as `node/n3/gossip` or `network/loss`. */
  openStream(name: string): RandomStream {
    // A mutable copy, so that `#switchToFuture` can rekey it in place.
    const stream = { ...openSeededStream(this.#seed, this.#prefix + name) };
    if (this.#future !== undefined && this.#prefix === '') this.#openStreams.push({ name, stream });
    return stream;
  }

  /** Called at the start of each tick. Rekeys the streams if the future begins at `tick`. */
  beginTick(tick: number): void {
    if (this.#future?.from === tick) this.#switchToFuture(this.#future.number);
  }

  #switchToFuture(futureNumber: number): void {
    this.#prefix = `future/${futureNumber}/`;
    for (const { name, stream } of this.#openStreams) {
      const { high, low } = openSeededStream(this.#seed, this.#prefix + name);
      stream.high = high;
      stream.low = low;
    }
    this.#openStreams = [];
  }
}
