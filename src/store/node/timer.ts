import { createTimerId } from './core/timer.ts';

/**
 * The timers that the cluster's features have one each of. The others are numbered: `gossip` by the failure detector, `operation` by
 * request, and `register` by proposal. `timer-router.ts` says which part handles each.
 */
export const TIMERS = {
  ring: createTimerId('ring'),
  handOff: createTimerId('hand-off'),
  relearn: createTimerId('relearn'),
  compare: createTimerId('anti-entropy'),
  expiry: createTimerId('anti-entropy', 1),
  tombstones: createTimerId('anti-entropy', 2),
  buildTrees: createTimerId('anti-entropy', 3),
  retire: createTimerId('anti-entropy', 4),
  clocks: createTimerId('anti-entropy', 5),
  purge: createTimerId('anti-entropy', 6),
  confirm: createTimerId('anti-entropy', 7),
  leases: createTimerId('operation', -1),
  resend: createTimerId('register', -1),
  forgetReplies: createTimerId('register', -2),
  turns: createTimerId('register', -3),
} as const;
