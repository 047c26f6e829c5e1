const FOLDER = '../../../testcases/';

/**
 * The testcases bundled into the site, as a map from the path below `testcases/` to the file's text, sorted
 * by path. Testcases with custom protocols, services or programs are excluded because they need `orrery
 * play`.
 */
export const testcases: ReadonlyMap<string, string> = new Map(
  Object.entries(
    import.meta.glob<string>(
      [
        '../../../testcases/**/*.{conf,yaml}',
        '!../../../testcases/protocols/**',
        '!../../../testcases/programs/**',
        '!../../../testcases/services/**',
      ],
      { query: '?raw', import: 'default', eager: true },
    ),
  )
    .map(([path, text]) => [path.slice(FOLDER.length), text] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1)),
);
