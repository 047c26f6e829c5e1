/** Formats a worker's Redis connection name, such as `host-7/4711/8`, which ends in its process count. */
export function formatWorkerName(host: string, pid: number, processCount: number): string {
  return `${host.replaceAll(/[^\w.-]/g, '-')}/${pid}/${processCount}`;
}

/** Extracts the process count from a name made by `formatWorkerName`. */
export function parseProcessCount(name: string): number {
  return Number(/\/(\d+)$/.exec(name)?.[1] ?? 0);
}
