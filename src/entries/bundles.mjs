/** The bundles in dist, each with its first source file. */

export const MAIN = {
  'orrery.cjs': 'src/entries/command.ts',
  'live.cjs': 'src/cluster/cli/live/entry.ts',
  'library.cjs': 'src/entries/library.ts',
  'check.cjs': 'src/api/check.ts',
  'client.cjs': 'src/cluster/library.ts',
  'protocol.cjs': 'src/scenario/protocol.ts',
  'compose.cjs': 'src/tester/init/entry.ts',
  'codecs.cjs': 'src/tester/services/node/codecs/entry.ts',
  'http.cjs': 'src/tester/services/stand-ins/http.ts',
  'smtp.cjs': 'src/tester/services/stand-ins/smtp.ts',
  'openapi.cjs': 'src/tester/race/flow/openapi/entry.ts',
  'pack/scenario-types.cjs': 'src/entries/scenario-types.ts',
};

/** Programs under test load these, on whatever Node their command names. */
export const FOR_OLDER_NODE = {
  'index.cjs': 'src/entries/package.ts',
  'older-node.cjs': 'src/api/older-node.ts',
  'origins.cjs': 'src/tester/services/node/origins/preload.ts',
  'flow-hook.cjs': 'src/tester/race/flow/hook/preload.ts',
};

/** The files of types of the package, each with the path of its source below src, without the extension. */
export const TYPES = {
  'index.d.cts': 'entries/library',
  'check.d.cts': 'api/check',
  'client.d.cts': 'cluster/library',
  'protocol.d.cts': 'scenario/protocol',
};
