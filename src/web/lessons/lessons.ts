import type { Tab } from '../player/tabs.ts';

/** A guided tour of one testcase. */
export interface Lesson {
  readonly title: string;
  /** What the lesson teaches, in one sentence. */
  readonly summary: string;
  /** The name of a bundled testcase. */
  readonly testcase: string;
  readonly steps: readonly LessonStep[];
}

/** One step of a lesson: the tick to seek to, and the explanation to show. */
export interface LessonStep {
  readonly tick: number;
  readonly text: string;
  /** The panel to open. */
  readonly tab?: Tab;
  /** The node to select. */
  readonly node?: number;
  /** The key to select. */
  readonly key?: string;
}

/**
 * The lessons offered by `lesson-guide.vue`, from gossip to linearizability. The ticks and texts describe
 * each testcase's deterministic run, so they must be updated if that run changes.
 */
export const LESSONS: readonly Lesson[] = [
  {
    title: 'Joining by gossip',
    summary: 'Each node learns of all others, though it starts with a single address.',
    testcase: 'create.conf',
    steps: [
      {
        tick: 1,
        tab: 'nodes',
        text: 'Four nodes start in each tick. All but n1 know a single address, that of n1, and join the cluster through it.',
      },
      {
        tick: 4,
        text: 'Each node sends its list of members to three random nodes. Select a node to see its view of the ring. ≠ marks the nodes whose view differs from the majority.',
      },
      {
        tick: 12,
        text: 'Within a few ticks all nodes see the same ten members, and the halos around the nodes are full: each is known by all the others.',
      },
      {
        tick: 101,
        tab: 'key',
        text: 'Now clients create a hundred keys. A key belongs to the first three nodes clockwise from its position on the ring.',
      },
    ],
  },
  {
    title: 'Failure',
    summary: 'Other nodes notice a crash only by missing heartbeats.',
    testcase: 'singlefailure.conf',
    steps: [
      {
        tick: 100,
        tab: 'nodes',
        text: 'At the end of tick 100 one node crashes. No other node is notified.',
      },
      {
        tick: 109,
        tab: 'events',
        text: 'After five ticks without a heartbeat each of the others suspects it: the halo of the crashed node is dashed.',
      },
      {
        tick: 121,
        tab: 'charts',
        text: 'Twenty ticks after its last heartbeat all nodes remove it, in the same tick: the time counts from when the heartbeat was sent, not from when it was received.',
      },
      {
        tick: 300,
        tab: 'story',
        text: 'Every running node has removed it, and no other node was removed. This is what completeness and accuracy mean.',
      },
    ],
  },
  {
    title: 'Quorum',
    summary: 'Two of three replicas can answer a request, and one cannot.',
    testcase: 'read.conf',
    steps: [
      {
        tick: 150,
        tab: 'key',
        text: 'A key is stored at three replicas: PRIMARY, SECONDARY and TERTIARY. A client reads it at any node, which asks all three.',
      },
      {
        tick: 176,
        text: 'The TERTIARY has just crashed. Two of three answer, and the read succeeds as if nothing had happened.',
      },
      {
        tick: 227,
        tab: 'events',
        text: 'Now two replicas are down at once. One reply is no quorum: the read fails, because a single replica may have missed a write.',
      },
      {
        tick: 276,
        tab: 'story',
        text: 'The crashed nodes have left the ring, other nodes have copied their keys, and the same read succeeds again.',
      },
    ],
  },
  {
    title: 'Read repair',
    summary: 'A read updates replicas that have missed a write.',
    testcase: 'quorum/a-read-writes-back-what-it-answers.yaml',
    steps: [
      {
        tick: 345,
        tab: 'key',
        key: 'k0',
        text: 'A quarter of all packets are heavily delayed, so a write has often reached one replica but not yet the others. Older versions are marked in the table.',
      },
      {
        tick: 420,
        tab: 'events',
        text: 'A read queries a quorum, and the newest version wins. Before the client gets it, it is sent to the replicas that have an older one: look for store messages.',
      },
      {
        tick: 2000,
        tab: 'story',
        text: 'So a quorum stores each value that a read has returned, and every later read finds it: with a single writer the key is a linearizable register.',
      },
    ],
  },
  {
    title: 'Partition',
    summary: 'A side without a majority cannot change the ring.',
    testcase: 'partition/two-halves-find-each-other-again.yaml',
    steps: [
      {
        tick: 601,
        tab: 'nodes',
        text: 'The group is cut into n1 n2 n3 and n4 n5 n6: dotted lines show who is on which side.',
      },
      {
        tick: 1100,
        tab: 'nodes',
        node: 5,
        text: 'n5 has not heard from the other side for a long time, and has removed those nodes. The owners of the ring stay the same: a change needs a majority, and three of six is not one.',
      },
      {
        tick: 1700,
        tab: 'charts',
        text: 'Where two replicas of a key are on one side, that side continues to serve it; all other requests fail, or their result is unknown. See how few replies are ok during the partition.',
      },
      {
        tick: 1850,
        tab: 'nodes',
        text: 'The partition is over. Nodes also send gossip to removed members now and then, and one such message is enough to reconnect the two sides.',
      },
      {
        tick: 4000,
        tab: 'story',
        text: 'The replicas compare hash trees to find the keys that differ, and converge.',
      },
    ],
  },
  {
    title: 'Hinted handoff',
    summary: 'Another node stores the writes for a node that is down.',
    testcase: 'stabilization/what-a-host-missed-is-handed-over.yaml',
    steps: [
      {
        tick: 420,
        tab: 'nodes',
        node: 3,
        text: 'n3 has crashed, but stays a member for a long time. Writes to its keys still reach two of three replicas. Only from tick 1100 to 1150, when n1 and n2 are down too, do three puts end without a known result.',
      },
      {
        tick: 700,
        tab: 'events',
        text: 'The next live node clockwise keeps a full record for n3: a hint. Look for the notes that say “keeps … for n3”.',
      },
      {
        tick: 1520,
        node: 3,
        text: 'n3 is back, and has missed all writes since its crash. The nodes with hints send them in batches, which grow while n3 keeps acknowledging them.',
      },
      {
        tick: 2200,
        tab: 'story',
        text: 'All replicas of every key are equal, without read repair or anti-entropy.',
      },
    ],
  },
  {
    title: 'A resurrected delete',
    summary: 'A deletion must not be purged while an old write can still arrive.',
    testcase: 'museum/a-late-hint-undoes-a-purge.yaml',
    steps: [
      {
        tick: 410,
        tab: 'key',
        key: 'plum',
        text: 'A value is written while one replica, n3, cannot be reached. n5 stores the write for it as a hint.',
      },
      {
        tick: 660,
        tab: 'key',
        key: 'plum',
        text: 'The key is deleted. A deletion is a record too, a tombstone, which is newer than the old copies.',
      },
      {
        tick: 1300,
        tab: 'key',
        key: 'plum',
        text: 'All owners have the tombstone, and each has purged it, so no trace of the deletion is left. n5, whose clock is very slow, still has the hint.',
      },
      {
        tick: 2300,
        tab: 'story',
        text: 'Then n5 sends its hint, and the deleted value is resurrected. A second version of this testcase remembers the newest purged version, and refuses the hint.',
      },
    ],
  },
  {
    title: 'R + W > N is not enough',
    summary: 'Quorums overlap, and still a read can be stale.',
    testcase: 'quorum/r-plus-w-is-not-linearizable.yaml',
    steps: [
      { tick: 520, tab: 'key', key: 'k', text: 'All three replicas have 0.' },
      {
        tick: 606,
        tab: 'key',
        key: 'k',
        text: 'A client writes 1, and every packet of that write is lost: only n1 has it. The write is still in progress, so a read may see it or not.',
      },
      { tick: 660, tab: 'events', text: 'A read at n1 queries n1 and n2, and returns 1, the newer value.' },
      {
        tick: 710,
        tab: 'story',
        text: 'A later read at n3 queries n3 and n2, which is a quorum as well, and returns 0: a stale read. Both quorums overlap with that of the last finished write, which is not enough. The panel explains it step by step.',
      },
    ],
  },
  {
    title: 'Membership change',
    summary: 'Quorums of the old and the new owners must overlap as well.',
    testcase: 'ring/a-join-under-load-breaks-no-promise.yaml',
    steps: [
      {
        tick: 735,
        tab: 'nodes',
        text: 'Five nodes agree that they own the ring: this is epoch 1. n6 has just started, and refuses three requests as unavailable, since it learns of that ring only at tick 739. A refused put has changed nothing.',
      },
      {
        tick: 810,
        tab: 'events',
        text: 'n6 asks to own a part. The owners agree on one change at a time, by a majority: epoch 2 names the current ring and the next one, and until the change is complete each request needs a quorum of both.',
      },
      {
        tick: 1100,
        tab: 'nodes',
        node: 6,
        text: 'The old owners send n6 its keys. Only then does the next epoch take effect.',
      },
      {
        tick: 2300,
        tab: 'story',
        text: 'Clients sent requests all the time, only those three failed, and every key is linearizable.',
      },
    ],
  },
  {
    title: 'Linearizable',
    summary: 'Three replicas behave like a single copy, whatever fails.',
    testcase: 'consistency/atomic-registers-through-crashes.yaml',
    steps: [
      {
        tick: 410,
        tab: 'events',
        text: 'One of three nodes crashes, and the clock of another is far behind. Two nodes are still a majority.',
      },
      {
        tick: 710,
        tab: 'nodes',
        text: 'A paused node is worse than a crashed one: when it continues, it does not know that its data is old. That does no harm, since a read always needs a second replica.',
      },
      {
        tick: 1410,
        tab: 'charts',
        text: 'All three are down at once. No request can succeed. All acknowledged writes are on their disks.',
      },
      {
        tick: 2600,
        tab: 'story',
        text: 'The checker has found one order of all operations that explains every result, with each operation between its request and its reply. That is what linearizable means.',
      },
    ],
  },
];
