/**
 * Maelstrom's built-in services: three key-value stores (linearizable, sequentially consistent, last write
 * wins) and a timestamp oracle. Each runs on an extra host, and the nodes under test call it by name.
 */
export const MAELSTROM_SERVICES = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'] as const;

export type ServiceName = (typeof MAELSTROM_SERVICES)[number];
