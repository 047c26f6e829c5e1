const FOLDER = '../../../testcases/';

/**
 * The testcases bundled into the site, as a map from the path below `testcases/` to the file's text. Those that a
 * browser cannot run are left out: custom protocols, services and programs.
 */
export const testcases: ReadonlyMap<string, string> = new Map(
  Object.entries(
    // Vite resolves these patterns at build time, so they must be literals and cannot use `FOLDER`.
    import.meta.glob<string>(
      [
        '../../../testcases/**/*.{conf,yaml}',
        '!../../../testcases/{databases,embedded,programs,protocols,services}/**',
      ],
      { query: '?raw', import: 'default', eager: true },
    ),
  )
    .map(([path, text]) => [path.slice(FOLDER.length), text] as const)
    // The classic testcases come first.
    .sort(([a], [b]) => Number(a.includes('/')) - Number(b.includes('/')) || (a < b ? -1 : 1)),
);
