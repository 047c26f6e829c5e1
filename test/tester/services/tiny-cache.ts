import { join } from 'node:path';
import { repositoryRoot } from '../../tidy/repository.ts';

/** A service for tests that only need some server. It runs on any machine. */
export const TINY_CACHE = { file: join(repositoryRoot, 'test/tester/services/tiny-cache.cjs'), port: 6379 };
export const TINY_CACHE_YAML = JSON.stringify(TINY_CACHE);
