/** How many replicas a read (R) and a write (W) need. `quorum` stands for each of the two that is not stated. */
export interface QuorumSettings {
  readonly quorum: number;
  readonly readQuorum?: number | undefined;
  readonly writeQuorum?: number | undefined;
}

export const QUORUM_SETTINGS = ['quorum', 'readQuorum', 'writeQuorum'] as const;

export function getQuorumSize(settings: QuorumSettings, use: 'read' | 'write'): number {
  return (use === 'read' ? settings.readQuorum : settings.writeQuorum) ?? settings.quorum;
}

/** Returns how many replicas must be up for both reads and writes. */
export function getLargerQuorum(settings: QuorumSettings): number {
  return Math.max(getQuorumSize(settings, 'read'), getQuorumSize(settings, 'write'));
}

/** Returns whether R + W > N, so that each read meets each completed write. */
export function doQuorumsOverlap(settings: QuorumSettings & { readonly replicas: number }): boolean {
  return getQuorumSize(settings, 'read') + getQuorumSize(settings, 'write') > settings.replicas;
}
