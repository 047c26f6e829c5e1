/** The settings of a node with each cache mode, and with a capacity, by a name for the titles of tests. */
export function listCacheSettings(): readonly (readonly [string, Readonly<Record<string, unknown>>])[] {
  const modes = ['off', 'ttl', 'validate', 'invalidate', 'update', 'lease'];
  return [
    ...modes.map((cache) => [`cache ${cache}`, { cache, cacheTtlMs: 600_000 }] as const),
    ['a capacity', { capacity: '1000' }],
  ];
}
