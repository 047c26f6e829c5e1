/**
 * Exits with a message if the Node version is too old. Must be imported before any other module. The
 * supported versions, also listed in `engines` of package.json, are those that have `zlib.crc32`.
 */

/** `EX_UNAVAILABLE` from sysexits.h. */
const EXIT_UNAVAILABLE = 69;

if (!isSupported(process.versions.node)) {
  process.stderr.write(`Orrery needs Node 20.19+, 22.2+ or 23+; this is ${process.versions.node}\n`);
  process.exit(EXIT_UNAVAILABLE);
}

function isSupported(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major === 20) return minor >= 19;
  if (major === 22) return minor >= 2;
  return major > 22;
}
