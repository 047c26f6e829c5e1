import { setTimeout as sleep } from 'node:timers/promises';

const start = Date.now();

/** Counts from the start of the client, as the faults do. Throws if the steps before it have taken too long. */
export function sleepUntil(time) {
  if (Date.now() - start > time) throw new Error(`the cluster has not answered by ${time} ms`);
  return sleep(start + time - Date.now());
}

export async function retry(attempt) {
  for (let count = 1; ; count += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (count === 60) throw error;
      await sleep(1000);
    }
  }
}
