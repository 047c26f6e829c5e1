import type { Tick } from '../../../base/model/time.ts';

export type ClockMessage =
  /** Asks for the receiver's date. `askedAt` is the sender's. */
  | { readonly kind: 'date-wanted'; readonly askedAt: Tick }
  /** The reply, which echoes `askedAt`. */
  | { readonly kind: 'date'; readonly askedAt: Tick; readonly date: Tick }
  /** The reply of a node that has the cluster's time. */
  | { readonly kind: 'cluster-date'; readonly askedAt: Tick; readonly date: Tick };

export type DateReply = Exclude<ClockMessage, { readonly kind: 'date-wanted' }>;
