const FOLDER = '../../../testcases/';

/**
 * The testcases bundled into the site, as a map from the path below `testcases/` to the file's text, sorted
 * by path. Those that need `orrery play` are excluded: custom protocols, services and programs.
 */
export const testcases: ReadonlyMap<string, string> = new Map(
  Object.entries(
    // Vite resolves these patterns at build time, so they must be literals and cannot use `FOLDER`.
    import.meta.glob<string>(
      [
        '../../../testcases/**/*.{conf,yaml}',
        '!../../../testcases/protocols/**',
        '!../../../testcases/programs/**',
        '!../../../testcases/services/**',
        '!../../../testcases/embedded/**',
      ],
      { query: '?raw', import: 'default', eager: true },
    ),
  )
    .map(([path, text]) => [path.slice(FOLDER.length), text] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1)),
);
