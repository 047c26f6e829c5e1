const CHUNK_CHARACTERS = 65_536;

/** Collects lines, and passes them on in chunks of about 64 KiB, so that logs of any length need little memory. */
export class LineBuffer {
  readonly #emit: (chunk: string) => void;
  #pending = '';

  constructor(emit: (chunk: string) => void) {
    this.#emit = emit;
  }

  /** @param line without its newline */
  add(line: string): void {
    this.#pending += `${line}\n`;
    if (this.#pending.length >= CHUNK_CHARACTERS) this.flush();
  }

  /** Emits the rest. */
  flush(): void {
    if (this.#pending === '') return;
    this.#emit(this.#pending);
    this.#pending = '';
  }
}
