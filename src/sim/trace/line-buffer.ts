const CHUNK_CHARACTERS = 65_536;

/** Batches lines into chunks of about 64 KiB for `emit`, so that long logs need few writes and little memory. */
export class LineBuffer {
  readonly #emit: (chunk: string) => void;
  #pending = '';

  constructor(emit: (chunk: string) => void) {
    this.#emit = emit;
  }

  /** Appends `line` and a newline. */
  add(line: string): void {
    this.#pending += `${line}\n`;
    if (this.#pending.length >= CHUNK_CHARACTERS) this.flush();
  }

  /** Emits any buffered text. Must be called after the last line. */
  flush(): void {
    if (this.#pending === '') return;
    this.#emit(this.#pending);
    this.#pending = '';
  }
}
