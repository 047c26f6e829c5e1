import { openStream as openSeededStream, type RandomStream } from '../../base/lib/random.ts';
import type { Future } from '../plan.ts';

interface OpenStream {
  readonly name: string;
  readonly stream: { -readonly [Part in keyof RandomStream]: RandomStream[Part] };
}

/** Stands in for the seed during a set-up that all seeds share. */
const SET_UP_SEED = 0;

/**
 * Hands out the named random streams of one run, all derived from its seed.
 *
 * A scenario can name a "future": an alternative continuation from some tick on. At that tick, every stream
 * is rekeyed in place. Runs with the same seed but different futures are identical before that tick and
 * diverge after. The end of a set-up that all seeds share rekeys them in the same way.
 */
export class RandomStreams {
  readonly #seed: number;
  readonly #future: Future | undefined;
  #isInSetUp: boolean;
  /** The streams to rekey. Empty once nothing will rekey them any more. */
  #openStreams: OpenStream[] = [];
  /** Prepended to stream names: empty at first, and for example `future/3/` once future 3 has begun. */
  #prefix = '';

  constructor(seed: number, future?: Future, { isInSetUp = false } = {}) {
    this.#seed = seed;
    this.#future = future;
    this.#isInSetUp = isInSetUp;
    this.beginTick(0);
  }

  /** Opens the stream with a path-like name such as `node/n3/gossip` or `network/loss`. */
  openStream(name: string): RandomStream {
    // A mutable copy, so that it can be rekeyed in place.
    const stream = { ...this.#getKey(name) };
    if (this.#willRekey) this.#openStreams.push({ name, stream });
    return stream;
  }

  /** Called at the start of each tick. Rekeys the streams if the future begins at `tick`. */
  beginTick(tick: number): void {
    if (this.#future?.from !== tick) return;
    this.#prefix = `future/${this.#future.number}/`;
    this.#rekey();
  }

  endSetUp(): void {
    this.#isInSetUp = false;
    this.#rekey();
  }

  get #willRekey(): boolean {
    return this.#isInSetUp || (this.#future !== undefined && this.#prefix === '');
  }

  #getKey(name: string): RandomStream {
    return this.#isInSetUp
      ? openSeededStream(SET_UP_SEED, name)
      : openSeededStream(this.#seed, this.#prefix + name);
  }

  #rekey(): void {
    for (const { name, stream } of this.#openStreams) Object.assign(stream, this.#getKey(name));
    if (!this.#willRekey) this.#openStreams = [];
  }
}
