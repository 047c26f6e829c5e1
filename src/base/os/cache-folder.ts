import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

/** Returns a subfolder of what is kept between commands. It may not exist yet. */
export function findCacheFolder(name: string): string {
  const { ORRERY_CACHE, XDG_CACHE_HOME } = process.env;
  return resolve(ORRERY_CACHE || join(XDG_CACHE_HOME || join(homedir(), '.cache'), 'orrery'), name);
}
