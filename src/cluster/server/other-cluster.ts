/** Tells the operator how a node that founded its own cluster can join the existing one with its keys. */
export function formatRejoinInstructions(
  otherAddress: string,
  keyCount: number,
  dataPath: string | undefined,
): string {
  const firstSteps =
    dataPath === undefined
      ? `1. save its keys (${keyCount}) with GET /debug/dump; 2. stop it`
      : `1. stop it, and save its keys (${keyCount}) with orrery snapshot FILE --data ${dataPath}; 2. delete ${dataPath}`;
  // `restore` reads snapshots, not dumps. Neither step overwrites the other cluster's values, which may be newer.
  const lastStep = dataPath === undefined ? 'POST /kv/KEY, one by one' : 'orrery restore FILE --only-absent';
  return (
    `it founded its own cluster, and ${otherAddress} belongs to another one. To join that one: ${firstSteps}; ` +
    `3. start it again with --join ${otherAddress}; 4. write the keys back with ${lastStep}`
  );
}
