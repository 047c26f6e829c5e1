type Job = () => void;

/** A FIFO queue for the event loop. `shift` only advances an index; the array is reset when it runs empty. */
export class JobQueue {
  readonly #jobs: Job[] = [];
  #headIndex = 0;

  get isEmpty(): boolean {
    return this.#jobs.length === 0;
  }

  push(job: Job): void {
    this.#jobs.push(job);
  }

  shift(): Job | undefined {
    const job = this.#jobs[this.#headIndex];
    if (job === undefined) return undefined;
    this.#headIndex += 1;
    if (this.#headIndex >= this.#jobs.length) this.clear();
    return job;
  }

  clear(): void {
    this.#jobs.length = 0;
    this.#headIndex = 0;
  }
}
