// What a scenario can say, for editors and compilers. Written by test/api/write-scenario-types.ts from the table that scenario
// files are checked against: change that, and write this anew.

/** A scenario without its protocol. */
export interface ScenarioFields {
  /** The claim that the scenario tests. */
  readonly title: string;
  /** Why the claim should hold. */
  readonly why?: string;
  /** Where the claim comes from, such as a paper. */
  readonly source?: string;
  /** Default random seed. From 0 to 9007199254740991. Default: 1. */
  readonly seed?: number;
  /** Named set of default settings. Default: "drill". */
  readonly profile?: 'drill' | 'lan' | 'classic';
  /** Overrides for settings of the profile. */
  readonly settings?: Settings;
  /** Servers, each on its own hosts: a Node.js { file }, any { command }, or the built-in { use: redis }. */
  readonly services?: {
    readonly [name: string]:
      | {
          /** Source file, TypeScript or JavaScript. */
          readonly file: string;
          /** Number of hosts, each running one process. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen on, passed as the environment variable PORT. From 1 to 65535. */
          readonly port?: number;
          /** Environment variables. */
          readonly env?: { readonly [name: string]: string };
          /** Command-line arguments. */
          readonly args?: readonly string[];
          /** Start tick of the hosts. From 0 to 100000000. Default: 0. */
          readonly start?: number;
        }
      | {
          /** Command of a program in any language, such as redis-server --port 6379; its sockets and its clock are simulated. */
          readonly command: string;
          /** Command that populates the folder of a host, such as initdb -D pgdata; it runs once, and each run gets a copy of the result. */
          readonly prepare?: string;
          /** Number of hosts, each running one process. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen on, passed as the environment variable PORT. From 1 to 65535. */
          readonly port?: number;
          /** Environment variables. */
          readonly env?: { readonly [name: string]: string };
          /** Start tick of the hosts. From 0 to 100000000. Default: 0. */
          readonly start?: number;
        }
      | {
          /** Built-in simulated server. */
          readonly use: string;
          /** Number of hosts, each running one server. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen on. From 1 to 65535. Default: 6379. */
          readonly port?: number;
          /** Start tick of the hosts. From 0 to 100000000. Default: 0. */
          readonly start?: number;
        };
  };
  /** Client programs of the services, each on its own hosts. */
  readonly clients?:
    | string
    | {
        readonly [name: string]: {
          /** Source file, TypeScript or JavaScript. */
          readonly file: string;
          /** Number of hosts, each running one process. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen on, passed as the environment variable PORT. From 1 to 65535. */
          readonly port?: number;
          /** Environment variables. */
          readonly env?: { readonly [name: string]: string };
          /** Command-line arguments. */
          readonly args?: readonly string[];
          /** Start tick of the hosts. From 0 to 100000000. Default: 100. */
          readonly start?: number;
        };
      };
  /** Crash a node whose code throws, instead of ending the run. */
  readonly onError?:
    | 'crash'
    | {
        /** Delay from the crash to the restart. From 1 to 100000000. */
        readonly restart: number;
      };
  /** Number, start times and replication of the hosts. */
  readonly cluster?: Cluster;
  /** Baseline network conditions; all but latency end at heal. */
  readonly network?: Network;
  /** Generated key-value requests; none by default. */
  readonly workload?: Workload;
  /** Client workload for Maelstrom programs. */
  readonly maelstrom?: {
    /** Name of the Maelstrom workload. */
    readonly workload:
      | 'echo'
      | 'unique-ids'
      | 'broadcast'
      | 'g-set'
      | 'g-counter'
      | 'pn-counter'
      | 'lin-kv'
      | 'kafka'
      | 'txn-list-append'
      | 'txn-rw-register';
    /** How long clients send requests. From 1 to 100000000. Default: 60000. */
    readonly ticks?: number;
    /** Mean number of requests per 1000 ticks, across all clients. From 0 to 1000000. Default: 5. */
    readonly rate?: number;
    /** Time of the first request. From 0 to 100000000. Default: 1000. */
    readonly start?: number;
    /** Number of clients; by default one for each node. From 1 to 10000. */
    readonly clients?: number;
    /** Topology that the broadcast workload suggests to nodes. Default: "grid". */
    readonly topology?: 'grid' | 'line' | 'total' | 'tree' | 'tree2' | 'tree3' | 'tree4';
    /** Mean duration of random partitions, and of the gaps between them. From 1 to 100000000. */
    readonly partitions?: number;
    /** Number of keys that transactions use at a time. From 1 to 1000. Default: 10. */
    readonly keyCount?: number;
    /** Maximum number of steps in a transaction. From 1 to 1000. Default: 4. */
    readonly maxTxnLength?: number;
    /** Writes to a key before a new key replaces it. From 1 to 100000. Default: 16. */
    readonly maxWritesPerKey?: number;
  };
  /** Scheduled faults and requests, in any order. */
  readonly faults?: readonly Fault[];
  /** Tick at which all faults end and all hosts are brought up. */
  readonly heal?:
    | number
    | {
        /** Tick from which the time to converge is counted. From 0 to 100000000. */
        readonly at: number;
        /** Whether faults end at this tick; if false, they stay active. Default: true. */
        readonly play?: boolean;
      };
  /** Time to converge after heal; 1000 by default, 20000 in profile lan. From 0 to 100000000. */
  readonly converge?: number;
  /** Length of the run; heal + converge by default. From 1 to 100000000. */
  readonly end?: number;
  /** Randomize omitted fields from the seed, and add random faults. Default: false. */
  readonly swarm?:
    | boolean
    | {
        /** Number of hosts. From 1 to 10000. Default: {"min":3,"max":9}. */
        readonly nodes?: SwarmRange;
        /** Replication factor; at most the number of hosts. From 1 to 100. Default: 3. */
        readonly replicas?: SwarmRange;
        /** Virtual nodes (tokens) of each node on the ring. From 1 to 4096. Default: {"min":1,"max":64}. */
        readonly tokens?: SwarmRange;
        /** Ticks between two rounds of gossip. From 1 to 1000000. Default: {"min":10,"max":50}. */
        readonly gossip?: SwarmRange;
        /** Nodes that a node gossips to in one round. From 1 to 100. Default: {"min":2,"max":4}. */
        readonly fanout?: SwarmRange;
        /** Maximum delay of a packet. From 1 to 1000000. Default: {"min":1,"max":20}. */
        readonly latency?: SwarmRange;
        /** Maximum share of packets that are lost. Default: "2%". */
        readonly loss?: Share;
        /** Maximum share of packets that arrive twice. Default: "1%". */
        readonly duplicate?: Share;
        /** Number of clients. From 1 to 1000. Default: {"min":1,"max":5}. */
        readonly clients?: SwarmRange;
        /** Number of keys. From 1 to 100000. Default: {"min":1,"max":16}. */
        readonly keys?: SwarmRange;
        /** Total number of operations. From 1 to 10000000. Default: {"min":100,"max":400}. */
        readonly operations?: SwarmRange;
        /** Allowed kinds of faults; each run enables a random subset. Default: ["crash","pause","slow","partition","isolate","oneWay","clog","loss","duplicate","reorder","latency","clock","disk","swizzle","flapping"]. */
        readonly faults?: readonly (
          | 'crash'
          | 'pause'
          | 'slow'
          | 'partition'
          | 'isolate'
          | 'oneWay'
          | 'clog'
          | 'loss'
          | 'duplicate'
          | 'reorder'
          | 'latency'
          | 'clock'
          | 'disk'
          | 'swizzle'
          | 'flapping'
          | 'primary'
          | 'rot'
          | 'lost'
          | 'swapped'
          | 'join'
          | 'leave'
          | 'dismiss'
          | 'change'
          | 'older'
          | 'copied'
        )[];
        /** Maximum number of faults of each kind. From 1 to 50. Default: 3. */
        readonly most?: number;
        /** Limit faults so that every key keeps a quorum of healthy replicas. Default: true. */
        readonly majority?: boolean;
      };
  /** Checkers, and the verdict that each must reach. */
  readonly expect?: Expectations;
  /** Classic testcase whose grader scores the run. */
  readonly grading?:
    | 'create'
    | 'read'
    | 'update'
    | 'delete'
    | 'single-failure'
    | 'multi-failure'
    | 'lossy-single-failure';
  /** Notes for the reader. */
  readonly remarks?: readonly string[];
}

/** The hosts. */
export interface Cluster {
  /** Number of hosts, n1 … nN. From 1 to 10000. Default: 5. */
  readonly nodes?: number;
  /** Replication factor N; a quorum is its majority. From 1 to 100. */
  readonly replicas?: number;
  /** Virtual nodes (tokens) of each node on the ring. From 1 to 4096. */
  readonly tokens?: number;
  /** Start ticks of the hosts. Default: {"together":4,"every":1}. */
  readonly starts?:
    | number
    | readonly number[]
    | {
        /** Hosts that start at once. From 1 to 10000. Default: 4. */
        readonly together?: number;
        /** Interval between two groups. From 0 to 100000. Default: 1. */
        readonly every?: number;
      };
  /** Zones, assigned to hosts round-robin; none by default. */
  readonly zones?: readonly string[];
  /** Weights, assigned to hosts round-robin; weight 2 doubles the tokens. */
  readonly weights?: readonly number[];
  /** Cluster names, assigned to hosts round-robin, to test that separate clusters do not merge. */
  readonly names?: readonly string[];
  /** Hosts that new nodes contact to join the cluster. Default: ["n1"]. */
  readonly introducers?: readonly Host[];
  /** Default consistency level; quorum if omitted. */
  readonly consistency?: 'one' | 'quorum' | 'linearizable' | 'cas';
}

/** The network as it always is, until `heal`. */
export interface Network {
  /** Delay of packets. Default: 1. */
  readonly latency?: Latency;
  /** Share of packets that are lost. */
  readonly loss?: Share;
  /** Share of packets that arrive twice. */
  readonly duplicate?: Share;
  /** Share of packets that arrive damaged and are discarded. */
  readonly corrupt?: Share;
  /** Reordering of packets. */
  readonly reorder?: {
    /** Share of packets that are delayed, so that later ones overtake them. */
    readonly share: Share;
    /** Maximum additional delay. From 1 to 1000000. Default: 10. */
    readonly by?: number;
  };
  /** Capacity of a link. */
  readonly bandwidth?: {
    /** Packets that a link carries per tick. From 1 to 1000000. */
    readonly packetsPerTick: number;
    /** Queue length of a link; excess packets are dropped. From 0 to 1000000. Default: 1000. */
    readonly queue?: number;
  };
}

/** What simulated clients do. */
export interface Workload {
  /** Registers: reads and writes; crud: create, read, update, delete; hot-key: nearly all on one key; zipf: keys by Zipf’s law; sequential: one key after the other; mixed: alternates between zipf and sequential; churn: keys that are created and deleted; cas: compare-and-set; counters: increments by compare-and-set. Default: "registers". */
  readonly kind?:
    | 'registers'
    | 'crud'
    | 'hot-key'
    | 'zipf'
    | 'sequential'
    | 'mixed'
    | 'churn'
    | 'cas'
    | 'counters';
  /** Number of clients. From 1 to 1000. Default: 3. */
  readonly clients?: number;
  /** Number of keys: k0, k1 …. From 1 to 100000. Default: 4. */
  readonly keys?: number;
  /** Number of operations of all clients together. From 1 to 10000000. Default: 300. */
  readonly operations?: number;
  /** Share of reads. Default: "1/2". */
  readonly reads?: Share;
  /** Operations per request, each on a different key. From 1 to 1000. */
  readonly batch?: number;
  /** Share of operations that list a page of keys. */
  readonly lists?: Share;
  /** Time of the first operation; 300 by default, 50 in profile classic, 5000 in lan. From 0 to 100000000. */
  readonly start?: number;
  /** Closed loop: pause between a reply and the next request; 10 by default. From 0 to 100000000. */
  readonly think?: number;
  /** Open loop: interval between the requests of a client; one is skipped while a reply is pending. From 1 to 100000000. */
  readonly every?: number;
  /** Timeout of a request; 300 by default, 40 in profile classic. From 1 to 100000000. */
  readonly timeout?: number;
  /** Retries after a definite failure. From 0 to 1000. Default: 0. */
  readonly retries?: number;
  /** Node that a client contacts; any: a random live one; one: always the same; owner: a fixed one per key. Default: "any". */
  readonly coordinator?: 'any' | 'one' | 'owner';
  /** Clients that watch changes. */
  readonly watch?: {
    /** Number of watchers. From 1 to 1000. Default: 1. */
    readonly watchers?: number;
    /** Prefix of the keys to watch; by default k, all keys of the workload. */
    readonly prefix?: string;
    /** Single key to watch. */
    readonly key?: string;
    /** Number of events that a watcher can buffer. From 1 to 1000000. Default: 16. */
    readonly room?: number;
    /** Time that a watcher takes to process an event. From 0 to 100000000. Default: 1. */
    readonly think?: number;
  };
  /** Consistency level of operations; defaults to that of the cluster. */
  readonly level?: 'one' | 'quorum' | 'linearizable' | 'cas';
  /** Consistency level of conditional writes (the HTTP API always uses cas); defaults to level. */
  readonly conditions?: 'one' | 'quorum' | 'linearizable' | 'cas';
  /** Time to live of half of all written values. From 1 to 100000000. */
  readonly ttl?: number;
  /** Each key is written by one client only. Default: false. */
  readonly singleWriter?: boolean;
}

/** Checks, and what they must say. */
export interface Expectations {
  /** An acknowledged write is never lost. */
  readonly 'acknowledged-writes'?: 'holds' | 'broken';
  /** Only values that were written are read or stored. */
  readonly 'no-fabricated-value'?: 'holds' | 'broken';
  /** A deleted value is not resurrected. */
  readonly 'no-resurrection'?: 'holds' | 'broken';
  /** No two writes of a key share a version. */
  readonly 'unique-versions'?: 'holds' | 'broken';
  /** Each operation has one result, and no replica applied a write that failed. */
  readonly 'one-outcome'?: 'holds' | 'broken';
  /** An operation succeeds only after a quorum of replicas has replied. */
  readonly 'quorum-arithmetic'?: 'holds' | 'broken';
  /** A read returns the value that the scenario expects. */
  readonly 'expected-reads'?: 'holds' | 'broken';
  /** At the end each key is on its N replicas and nowhere else. */
  readonly 'exact-replicas'?: 'holds' | 'broken';
  /** At the end all running nodes of a cluster see the same members, and none of another cluster. */
  readonly 'ring-agreement'?: 'holds' | 'broken';
  /** With the setting agreedRing, each epoch of the ring is decided once; at the end all running owners are in the same epoch, and no change is pending. */
  readonly 'agreed-ring'?: 'holds' | 'broken';
  /** A node that stays down is removed by all running nodes. */
  readonly 'detector-completeness'?: 'holds' | 'broken';
  /** A node that is up and reachable is not removed. */
  readonly 'detector-accuracy'?: 'holds' | 'broken';
  /** When members change, only records whose replicas change are moved. */
  readonly 'minimal-movement'?: 'holds' | 'broken';
  /** A page of keys is in order, and has every key of its range that was written and not deleted. */
  readonly 'complete-listings'?: 'holds' | 'broken';
  /** A watcher sees only changes that are not lost later, in version order per key, and ends with the newest one. */
  readonly watches?: 'holds' | 'broken';
  /** A node that stays up replies to every operation in time, whichever other nodes fail. */
  readonly 'bounded-stall'?: 'holds' | 'broken';
  /** A read returns nothing older than a write that completed before the read began, or older by a limited time at most. */
  readonly staleness?: string;
  /** After all faults have ended, all replicas of a key have the same version. */
  readonly convergence?: 'holds' | 'broken';
  /** Each acknowledged increment counts exactly once, and no failed one counts. */
  readonly counters?: 'holds' | 'broken';
  /** While every key has a majority of replicas without faults, enough operations complete. */
  readonly availability?: 'holds' | 'broken' | '1/4' | '1/2' | '3/4' | '9/10' | '99/100' | string;
  /** Nodes that decide the same question, such as the leader of a term, decide it the same way. */
  readonly agreement?: 'holds' | 'broken';
  /** Every `always` assertion in a service is true each time it is reached. */
  readonly always?: 'holds' | 'broken';
  /** Each operation takes effect at one moment between its request and its reply, so no read returns an older value after another read, or a completed write, has shown a newer one. */
  readonly register?:
    | 'holds'
    | 'broken'
    | 'promised'
    | 'linearizable'
    | 'regular'
    | 'k-atomic'
    | 'monotonic reads and read your writes'
    | 'monotonic reads'
    | 'read your writes'
    | 'convergent';
  /** A program replies with what it was sent. */
  readonly echo?: 'holds' | 'broken';
  /** No identifier is issued twice. */
  readonly 'unique-ids'?: 'holds' | 'broken';
  /** In the end every node has every acknowledged message, once. */
  readonly broadcast?: 'holds' | 'broken';
  /** In the end every node has every acknowledged element, once. */
  readonly 'g-set'?: 'holds' | 'broken';
  /** In the end every node has the sum of all increments. */
  readonly 'g-counter'?: 'holds' | 'broken';
  /** In the end every node has the sum of all increments and decrements. */
  readonly 'pn-counter'?: 'holds' | 'broken';
  /** Each key that programs store is linearizable. */
  readonly 'lin-kv'?: 'holds' | 'broken';
  /** Each offset of a log has one message, and no reader misses any. */
  readonly kafka?: 'holds' | 'broken';
  /** Transactions on lists have the claimed isolation level. */
  readonly 'txn-list-append'?:
    | 'holds'
    | 'broken'
    | 'read-uncommitted'
    | 'read-committed'
    | 'snapshot-isolation'
    | 'serializable'
    | 'strict-serializable';
  /** Transactions on registers have the claimed isolation level. */
  readonly 'txn-rw-register'?:
    | 'holds'
    | 'broken'
    | 'read-uncommitted'
    | 'read-committed'
    | 'snapshot-isolation'
    | 'serializable'
    | 'strict-serializable';
}

/** Something that happens to hosts or links. */
export type Fault =
  | CrashFault
  | RestartFault
  | PauseFault
  | ResumeFault
  | SlowFault
  | ClockFault
  | DiskFault
  | SignalFault
  | LeaveFault
  | DismissFault
  | LossFault
  | DuplicateFault
  | CorruptFault
  | ReorderFault
  | LatencyFault
  | ClogFault
  | BandwidthFault
  | PacketFault
  | PartitionFault
  | OneWayFault
  | HoldFault
  | SwizzleFault
  | RollingRestartFault
  | MassFailureFault
  | JoinFault
  | ChangeFault
  | SetLossFault
  | RemoveFault
  | HealFault
  | OperationFault
  | CallFault;

/** Power fails, and data that is not durable is lost; the hosts restart at the tick `until`. */
export interface CrashFault extends FaultStart, HostFaultEnd {
  /** Affected hosts. */
  readonly crash: Hosts;
  /** State of the disk at restart. Default: "kept". */
  readonly disk?:
    | 'kept'
    | 'lost'
    | {
        /** Host to swap disks with. */
        readonly swapped?: Host;
        /** Age of the restored backup, counted from the crash; with copied, counted from the restart. From 1 to 100000000. */
        readonly older?: number;
        /** Host whose disk is copied, so that a clone of its node runs. */
        readonly copied?: Host;
      };
}

/** Hosts restart; a running host crashes first. */
export interface RestartFault extends FaultStart {
  /** Affected hosts. */
  readonly restart: Hosts;
  /** State of the disk at restart. Default: "kept". */
  readonly disk?:
    | 'kept'
    | 'lost'
    | {
        /** Host to swap disks with. */
        readonly swapped?: Host;
        /** Age of the restored backup, counted from the crash; with copied, counted from the restart. From 1 to 100000000. */
        readonly older?: number;
        /** Host whose disk is copied, so that a clone of its node runs. */
        readonly copied?: Host;
      };
}

/** The process is paused: packets and timers wait. */
export interface PauseFault extends FaultStart, HostFaultEnd {
  /** Affected hosts. */
  readonly pause: Hosts;
}

/** A paused process continues. */
export interface ResumeFault extends FaultStart {
  /** Affected hosts. */
  readonly resume: Hosts;
}

/** A host handles all packets and requests late. */
export interface SlowFault extends FaultStart, HostFaultEnd {
  /** Affected hosts. */
  readonly slow: Hosts;
  /** Delay; 0 ends the fault. From 0 to 100000000. */
  readonly by: number;
}

/** The clock of a host is offset, drifts, jumps or freezes. */
export interface ClockFault extends FaultStart, HostFaultEnd {
  /** Affected hosts, and exactly one kind of fault. */
  readonly clock: {
    /** Affected hosts. */
    readonly host: Hosts;
    /** Constant offset; negative: behind. From -1000000000 to 1000000000. */
    readonly offset?: number;
    /** Speed; 11/10 is 10% fast. */
    readonly drift?: number | string;
    /** Single jump; negative: backward. From -1000000000 to 1000000000. */
    readonly step?: number;
    /** Stop the clock. */
    readonly freeze?: true;
    /** Restore a healthy clock. */
    readonly sound?: true;
  };
}

/** The disk of a host is slow, full or damaged. */
export interface DiskFault extends FaultStart, HostFaultEnd {
  /** Affected hosts, and exactly one kind of fault. */
  readonly disk: {
    /** Affected hosts. */
    readonly host: Hosts;
    /** Delay until entries are durable. From 1 to 100000000. */
    readonly slow?: number;
    /** No write becomes durable, not even one in progress. */
    readonly stall?: true;
    /** Writes in progress complete; new ones wait for free space. */
    readonly full?: true;
    /** A crash leaves a half-written entry. */
    readonly torn?: true;
    /** Share of durable entries that are corrupt at the next boot. */
    readonly rot?: Share;
    /** Restore a healthy disk. */
    readonly sound?: true;
  };
}

/** The process of a service gets a signal, and exits unless it handles it; use restart to start it again. */
export interface SignalFault extends FaultStart {
  /** Affected hosts. */
  readonly signal: Hosts;
  /** Signal to send. Default: "SIGTERM". */
  readonly name?: 'SIGTERM' | 'SIGINT' | 'SIGHUP' | 'SIGUSR2' | 'SIGKILL';
}

/** Hosts hand over their keys and leave the ring; needs the setting agreedRing. */
export interface LeaveFault extends FaultStart {
  /** Affected hosts. */
  readonly leave: Hosts;
}

/** An operator removes hosts, typically dead ones, from the ring. */
export interface DismissFault extends FaultStart {
  /** Affected hosts. */
  readonly dismiss: Hosts;
  /** Do not wait for records that only these hosts stored. */
  readonly lost?: true;
}

/** Packets are lost. */
export interface LossFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** Share of packets. */
  readonly loss: Share;
}

/** Packets arrive twice. */
export interface DuplicateFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** Share of packets. */
  readonly duplicate: Share;
}

/** Packets arrive damaged and are discarded. */
export interface CorruptFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** Share of packets. */
  readonly corrupt: Share;
}

/** Later packets overtake earlier ones. */
export interface ReorderFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** Share of packets. */
  readonly reorder: Share;
  /** Maximum additional delay. From 1 to 100000000. Default: 10. */
  readonly by?: number;
}

/** The latency of links changes. */
export interface LatencyFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** New latency. */
  readonly latency: Latency;
}

/** Packets on some links are buffered, and delivered in order when the fault ends. */
export interface ClogFault extends FaultStart, LinkFaultEnd {
  /** Affected links: { from, to }. */
  readonly clog: {
    /** Senders; all hosts by default. */
    readonly from?: FixedHosts;
    /** Receivers; all hosts by default. */
    readonly to?: FixedHosts;
  };
}

/** The capacity of a link is limited. */
export interface BandwidthFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** Packets per tick; excess packets are queued, and dropped when the queue is full. */
  readonly bandwidth:
    | number
    | {
        /** Packets that a link carries per tick. From 1 to 1000000. */
        readonly packetsPerTick: number;
        /** Queue length of a link; excess packets are dropped. From 0 to 1000000. Default: 1000. */
        readonly queue?: number;
      };
}

/** A single packet is dropped, delayed or duplicated. */
export interface PacketFault extends FaultStart, LinkFaultEnd {
  /** The targeted packet, and exactly one effect. */
  readonly packet: {
    /** Host that sends the packet. */
    readonly from: Host;
    /** Host that receives the packet. */
    readonly to: Host;
    /** Tick in which the packet is sent; must be later than `at`. From 0 to 100000000. */
    readonly sent: number;
    /** Position among the packets on this link in this tick. From 1 to 1000000. Default: 1. */
    readonly nth?: number;
    /** Drop the packet. */
    readonly lost?: true;
    /** Duplicate the packet. */
    readonly twice?: true;
    /** Additional delay. From 1 to 100000000. */
    readonly late?: number;
  };
}

/** Network partition: hosts of different groups do not reach each other; majority, minority, ring-of-majorities or bridge: the groups are chosen at random. */
export interface PartitionFault extends FaultStart, LinkFaultEnd {
  /** Groups of hosts [[n1], [n2, n3]], majority, minority, ring-of-majorities, bridge, { isolate: hosts } or { isolate-primary: key }. */
  readonly partition:
    | readonly (readonly Host[])[]
    | 'majority'
    | 'minority'
    | 'ring-of-majorities'
    | 'bridge'
    | {
        /** Hosts that are cut off from all others. */
        readonly isolate: Hosts;
      }
    | {
        /** Key whose primary replica is cut off. */
        readonly 'isolate-primary': string;
      };
  /** Cut only links from an earlier group to a later one. Default: false. */
  readonly oneWay?: boolean;
  /** Repeatedly start and heal the partition; needs `until`. */
  readonly flapping?: {
    /** Interval between the starts of two partitions. From 1 to 100000000. */
    readonly every: number;
    /** Duration of each partition. From 1 to 100000000. */
    readonly for: number;
  };
}

/** Links are cut in one direction. */
export interface OneWayFault extends FaultStart, LinkFaultEnd {
  /** Links to cut. */
  readonly oneWay: {
    /** Senders. */
    readonly from: FixedHosts;
    /** Receivers. */
    readonly to: FixedHosts;
  };
}

/** Packets from and to these hosts are buffered, and delivered in order when the fault ends. */
export interface HoldFault extends FaultStart, HostFaultEnd {
  /** Affected hosts. */
  readonly hold: FixedHosts;
}

/** Packets of several hosts are held, one host at a time in random order, then released in another order. */
export interface SwizzleFault extends FaultStart {
  /** Affected hosts. */
  readonly swizzle: FixedHosts;
  /** Interval between two hosts. From 1 to 100000000. Default: 50. */
  readonly every?: number;
  /** End tick; by default the fault lasts until heal or the end of the run. From 0 to 100000000. */
  readonly until: number;
}

/** Hosts restart one at a time. */
export interface RollingRestartFault extends FaultStart {
  /** Timing and order of the restarts. */
  readonly 'rolling-restart': {
    /** Interval between two hosts. From 1 to 100000000. */
    readonly every: number;
    /** Downtime of each host. From 1 to 100000000. */
    readonly down: number;
    /** Hosts to restart, in order. Default: "all". */
    readonly hosts?: FixedHosts;
  };
}

/** Many hosts crash at once, and restart at the tick `until`. */
export interface MassFailureFault extends FaultStart, HostFaultEnd {
  /** Hosts to crash, as a list or a share. */
  readonly 'mass-failure':
    | {
        /** Share of all hosts, chosen at random. */
        readonly share: Share;
      }
    | {
        /** Affected hosts. */
        readonly hosts: FixedHosts;
      };
}

/** A host starts late and joins the cluster. */
export interface JoinFault extends FaultStart {
  /** Host that joins; must not be the only introducer. */
  readonly join: Host;
}

/** An operator cancels, pauses or resumes a pending change of the ring. */
export interface ChangeFault extends FaultStart {
  /** Command; halt pauses the change, and go-on resumes it. */
  readonly change: 'cancel' | 'halt' | 'go-on';
}

/** Sets the packet loss of all links, as classic testcases do. */
export interface SetLossFault extends FaultStart {
  /** Share of packets to drop; 0 ends the loss. */
  readonly 'set-loss': Share;
}

/** Ends a network fault early. */
export interface RemoveFault extends FaultStart {
  /** ID of the network fault. From 0 to 2000000000. */
  readonly remove: number;
}

/** Ends all active faults; unlike the top-level heal, new faults may follow. */
export interface HealFault extends FaultStart {
  /** Must be true. */
  readonly heal: true;
}

/** A client sends one request. */
export interface OperationFault extends FaultStart {
  /** The request. */
  readonly operation: {
    /** Writes a key that must not exist. */
    readonly create?: string;
    /** Reads a key. */
    readonly read?: string;
    /** Writes a key that must exist. */
    readonly update?: string;
    /** Writes a key unconditionally. */
    readonly put?: string;
    /** Deletes a key. */
    readonly delete?: string;
    /** Compare-and-set: writes a key if it holds the value of `from`. */
    readonly cas?: string;
    /** Value that cas expects; null: the key is absent. */
    readonly from?: string | null;
    /** Value that create, update, put and cas write; null with cas only. */
    readonly value?: string | null;
    /** Consistency level; defaults to that of the cluster. */
    readonly level?: 'one' | 'quorum' | 'linearizable' | 'cas';
    /** Let hints for absent replicas count toward the write quorum, which gives up its guarantees. */
    readonly sloppy?: true;
    /** Time to live of the written value. From 1 to 100000000. */
    readonly ttl?: number;
    /** Host that receives the request; any: a random live host. Default: "any". */
    readonly by?: 'any' | Host;
    /** Value that a read must return, for the checker expected-reads; null: the key is absent. */
    readonly expect?: string | null;
    /** Number of the operation, from 0. From 0 to 2000000000. */
    readonly request?: number;
  };
}

/** A client sends one request to a Maelstrom program. */
export interface CallFault extends FaultStart {
  /** Body of the message, as JSON. */
  readonly call: string;
  /** Number of the client that sends the request. From 1 to 100000. Default: 1. */
  readonly client?: number;
  /** Host that receives the request. */
  readonly by: Host;
  /** Timeout of the request. From 1 to 100000000. Default: 5000. */
  readonly timeout?: number;
  /** Marks the final read that checkers use. */
  readonly final?: true;
}

/** The fields of every fault. */
export interface FaultStart {
  /** Start tick. From 0 to 100000000. */
  readonly at: number;
  /** Seed of the random choices of this entry; by default 1000 × its position in the list. From 0 to 2000000000. */
  readonly number?: number;
}

/** The end of a fault of hosts. */
export interface HostFaultEnd {
  /** End tick; by default the fault lasts until heal or the end of the run. This also ends any other fault of the same process, clock or disk. From 0 to 100000000. */
  readonly until?: number;
}

/** The end of a fault of links. */
export interface LinkFaultEnd {
  /** End tick; by default the fault lasts until heal or the end of the run. From 0 to 100000000. */
  readonly until?: number;
  /** ID that a `remove` entry can refer to; defaults to `number`. From 0 to 2000000000. */
  readonly fault?: number;
}

/** The links that a fault affects. */
export interface LinkSides {
  /** Senders; all hosts by default. */
  readonly from?: FixedHosts;
  /** Receivers; all hosts by default. */
  readonly to?: FixedHosts;
}

/** A number, or a range from which the seed draws one. */
export type SwarmRange = number | { readonly min: number; readonly max: number };

/** A host of the scenario: `n1` to `nN`, or `shop1` where it runs a service. */
export type Host = `n${number}` | `${string}${0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9}`;

/** Hosts that are known before the run. */
export type FixedHosts =
  | Host
  | readonly Host[]
  | 'all'
  | 'random'
  | {
      /** Number of hosts to choose at random. From 1 to 10000. */
      readonly random: number;
    };

/** Hosts, also those that depend on what the run has come to. */
export type Hosts =
  | Host
  | readonly Host[]
  | 'all'
  | 'random'
  | {
      /** Number of hosts to choose at random. From 1 to 10000. */
      readonly random: number;
    }
  | {
      /** A key. */
      readonly 'replicas-of': string;
      /** Ranks among the replicas of the key: primary, secondary, tertiary, 3 …. */
      readonly ranks:
        | 'primary'
        | 'secondary'
        | 'tertiary'
        | number
        | readonly ('primary' | 'secondary' | 'tertiary' | number)[];
    }
  | {
      /** Selects the first live host that is not a replica of this key. */
      readonly 'bystander-of': string;
    }
  | {
      /** `number` of an earlier entry; selects the same hosts. From 0 to 2000000000. */
      readonly 'chosen-by': number;
    };

/** An exact share from 0 to 1: `1%`, `1/3` or 0.25. */
export type Share = number | string;

/** How many ticks a packet takes. */
export type Latency =
  | number
  | {
      /** Minimum delay. From 1 to 1000000. */
      readonly min: number;
      /** Maximum delay. From 1 to 1000000. */
      readonly max: number;
    }
  | {
      /** Mean of an exponential delay. From 1 to 1000000. */
      readonly mean: number;
    }
  | {
      /** Delay of most packets. */
      readonly fast: {
        /** Minimum delay. From 1 to 1000000. */
        readonly min: number;
        /** Maximum delay. From 1 to 1000000. */
        readonly max: number;
      };
      /** Delay of slow packets. */
      readonly slow: {
        /** Minimum delay. From 1 to 1000000. */
        readonly min: number;
        /** Maximum delay. From 1 to 1000000. */
        readonly max: number;
      };
      /** Share of slow packets. */
      readonly tail: Share;
    };

/** What a scenario changes in the settings of its profile. */
export interface Settings {
  /** Interval between the gossip rounds of a node. From 1 to 1000000. */
  readonly gossipIntervalTicks?: number;
  /** Nodes that a node gossips to in one round. From 1 to 100. */
  readonly gossipFanout?: number;
  /** How long a member may be silent before it is suspected. From 1 to 1000000. */
  readonly suspectAfterTicks?: number;
  /** Silence counts from when the newest heartbeat was sent, not from when it was received. */
  readonly suspectBySending?: boolean;
  /** How long a member may be silent before it is removed. From 1 to 1000000. */
  readonly removeAfterTicks?: number;
  /** Retry interval of a join request. From 1 to 1000000. */
  readonly joinRetryTicks?: number;
  /** Replication factor N. From 1 to 100. */
  readonly replicas?: number;
  /** Replicas that a write (W) and a read (R) need at level quorum; no effect unless agreedRing is off, because an agreed ring always uses a majority. From 1 to 100. */
  readonly quorum?: number;
  /** Timeout of an operation at its coordinator. From 1 to 1000000. */
  readonly operationTimeoutTicks?: number;
  /** Virtual nodes (tokens) of each node on the ring. From 1 to 4096. */
  readonly tokensPerNode?: number;
  /** Time from a change of the ring until records are offered to their new replicas. From 1 to 1000000. */
  readonly stabilizeDelayTicks?: number;
  /** Delay between the offers of records by successive surviving replicas. From 1 to 1000000. */
  readonly stabilizeStaggerTicks?: number;
  /** Retry interval of an unanswered offer of records. From 1 to 1000000. */
  readonly offerRetryTicks?: number;
  /** Gossip rounds between attempts to contact a removed member; 0: never. From 0 to 1000. */
  readonly knockEveryRounds?: number;
  /** Failure detector; waves is a heartbeat detector for large clusters whose clocks agree and whose hosts never restart. */
  readonly detector?: 'heartbeat' | 'swim' | 'waves';
  /** Name of the cluster; nodes with another name are refused. */
  readonly cluster?: string;
  /** Swim: length of a round; a node probes one member per round. From 1 to 1000000. */
  readonly probeIntervalTicks?: number;
  /** Swim: timeout of a direct probe, before indirect probes are sent. From 1 to 1000000. */
  readonly probeTimeoutTicks?: number;
  /** Swim: each member is probed by one other in each round; needs equal clocks. */
  readonly probeInStep?: boolean;
  /** Swim: number of members asked to probe indirectly. From 0 to 100. */
  readonly indirectProbes?: number;
  /** Swim: minimum suspicion timeout, in rounds. From 0.5 to 1000. */
  readonly suspicionMultiplier?: number;
  /** Swim: maximum suspicion timeout, as a multiple of the minimum. From 1 to 1000. */
  readonly suspicionMaxMultiplier?: number;
  /** Swim: confirmations that reduce the suspicion timeout to its minimum. From 0 to 100. */
  readonly suspicionConfirmations?: number;
  /** Swim: maximum local health score; probe intervals grow by a factor of 1 + score. From 0 to 100. */
  readonly healthLimit?: number;
  /** Swim: each rumour is sent this many times log2 of the number of members. From 1 to 100. */
  readonly rumourMultiplier?: number;
  /** Swim: interval between messages that carry only rumours. From 1 to 1000000. */
  readonly rumourIntervalTicks?: number;
  /** Swim: interval for polling an introducer for new members; 0: rely on gossip. From 0 to 1000000. */
  readonly introductionTicks?: number;
  /** Swim: maximum number of rumours per message. From 1 to 1000. */
  readonly rumoursPerMessage?: number;
  /** Swim: interval between the full state exchanges of a node. From 1 to 1000000. */
  readonly exchangeIntervalTicks?: number;
  /** Swim: how long a removed member is remembered. From 1 to 1000000000. */
  readonly forgetAfterTicks?: number;
  /** Interval at which a watch polls a silent member. From 1 to 1000000. */
  readonly watchIntervalTicks?: number;
  /** Number of keys whose last reported version a watch remembers. From 0 to 1000000. */
  readonly watchMemoryKeys?: number;
  /** Anti-entropy: time in which a node compares its data with every other member; 0: never. From 0 to 1000000. */
  readonly antiEntropyIntervalTicks?: number;
  /** How long hints are kept at most, and tombstones at least; 0: no hints, no purging. From 0 to 1000000. */
  readonly hintLifeTicks?: number;
  /** Purge a tombstone when all owners have it, instead of by age. */
  readonly purgeCompares?: boolean;
  /** Reject old records whose tombstones were already purged. */
  readonly purgeFloor?: boolean;
  /** Replicas that have no value count toward a read quorum. */
  readonly readCountsAnswers?: boolean;
  /** Create, update and delete ask a quorum whether the key exists, and then write. */
  readonly judgeByQuorum?: boolean;
  /** Finish read repair before replying, so that a quorum stores the value returned. */
  readonly readWriteBack?: boolean;
  /** Agree on the owners of the ring by consensus, epoch by epoch. */
  readonly agreedRing?: boolean;
  /** Interval at which a node announces its epoch of the ring. From 1 to 1000000. */
  readonly ringIntervalTicks?: number;
  /** How long an owner may be absent before it is removed from the agreed ring; 0: never. From 0 to 1000000. */
  readonly evictAfterTicks?: number;
  /** How long a joining node may be absent before its join is canceled. From 1 to 1000000. */
  readonly joinPatienceTicks?: number;
  /** Number of nodes, including joining ones, that a new ring needs before it accepts writes. From 1 to 10000. */
  readonly expectedOwners?: number;
  /** Maximum number of records offered to one node at once. From 1 to 2147483647. */
  readonly offersAtOnce?: number;
  /** Refuse requests of an earlier epoch of the ring. */
  readonly fenceEpochs?: boolean;
  /** While the ring changes, require quorums of both rings, not of the next one alone. */
  readonly jointQuorums?: boolean;
  /** A ring change waits until enough old owners have handed over their data. */
  readonly countOldOwners?: boolean;
  /** A node that lost ownership discards its data. */
  readonly discardWhenOut?: boolean;
  /** Default consistency level. */
  readonly level?: 'one' | 'quorum' | 'linearizable' | 'cas';
  /** A read asks all replicas at once, not only as many as must answer. */
  readonly readAsksAll?: boolean;
  /** How long a read waits before it asks more replicas. From 1 to 1000000. */
  readonly nextReplicaTicks?: number;
  /** Timeout of a consensus round (ballot) at level cas. From 1 to 1000000. */
  readonly ballotPatienceTicks?: number;
  /** Maximum backoff after a lost ballot, doubled up to four times. From 1 to 10000. */
  readonly ballotBackoffTicks?: number;
  /** Number of recent compare-and-set writes that a record remembers, to detect retries. From 0 to 1000. */
  readonly lineageLength?: number;
  /** A replica rejects ballots lower than the one that it promised. */
  readonly keepPromises?: boolean;
  /** Minimum log length for a snapshot; 0: no snapshots. From 0 to 1000000. */
  readonly snapshotAfterEntries?: number;
  /** Take a snapshot when the log is this many times larger than the state. From 1 to 1000. */
  readonly snapshotGrowth?: number;
  /** A restarted node resumes with the last ring that it knew. */
  readonly rememberMembers?: boolean;
  /** A node that was paused does not suspect others for being silent during the pause. */
  readonly excuseByOwnLag?: boolean;
  /** A replica ignores writes that are addressed to its previous incarnation. */
  readonly fenceRestarts?: boolean;
  /** A version includes the incarnation (boot count) of its writer. */
  readonly versionNamesLife?: boolean;
  /** Versions are timestamps of the coordinator's clock (last write wins). */
  readonly versionsByClock?: boolean;
  /** Maximum size of the hints on a node, in bytes. From 0 to 1099511627776. */
  readonly hintBytes?: number;
  /** Interval between batches of hints for one owner. From 1 to 1000000. */
  readonly hintReplayTicks?: number;
  /** How the caches of coordinators are kept coherent. */
  readonly cacheCoherence?: 'off' | 'ttl' | 'validate' | 'invalidate' | 'update' | 'lease';
  /** What a coordinator prefetches. */
  readonly cachePrefetch?: 'none' | 'sequential' | 'refresh-ahead' | 'successors' | 'warm-start';
  /** Maximum number of entries in the cache of a coordinator. From 1 to 10000000. */
  readonly cacheEntries?: number;
  /** Maximum size of the cached keys and values, in bytes. From 1 to 1099511627776. */
  readonly cacheBytes?: number;
  /** How long a cache entry is valid without a lease. From 1 to 1000000. */
  readonly cacheTtlTicks?: number;
  /** How long a cache entry is valid with a lease. From 1 to 1000000. */
  readonly leaseTicks?: number;
  /** Additional time that a replica waits for a lease to end, to allow for clock drift. From 0 to 1000000. */
  readonly leaseMarginTicks?: number;
  /** Maximum number of values per replica, with LRU eviction; 0: no limit. From 0 to 10000000. */
  readonly capacityEntries?: number;
  /** Maximum size of the keys and values of a replica, in bytes; 0: no limit. From 0 to 1099511627776. */
  readonly capacityBytes?: number;
  /** Number of keys to prefetch after a read. From 1 to 64. */
  readonly prefetchDepth?: number;
  /** Hints count toward the quorum of all writes, not only sloppy ones. */
  readonly countHints?: boolean;
  /** A replica whose disk lost entries does not reply until it has recovered them. */
  readonly vouchForWhole?: boolean;
  /** A replica acknowledges a write only when it is durable. */
  readonly acknowledgeDurable?: boolean;
}
