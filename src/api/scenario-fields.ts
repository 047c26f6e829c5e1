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
  /** Random seed of a run that names none. From 0 to 9007199254740991. Default: 1. */
  readonly seed?: number;
  /** Settings to start from. Default: "drill". */
  readonly profile?: 'drill' | 'lan' | 'classic';
  /** Single settings that differ from the profile. */
  readonly settings?: Settings;
  /** Ordinary programs of Node by { file }, or a simulated server by { use: redis }, each on hosts of its own. */
  readonly services?: {
    readonly [name: string]:
      | {
          /** File with its code, TypeScript or JavaScript. */
          readonly file: string;
          /** Number of hosts, each with a process of its own. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen at, as PORT in its environment. From 1 to 65535. */
          readonly port?: number;
          /** Its environment. */
          readonly env?: { readonly [name: string]: string };
          /** Its arguments. */
          readonly args?: readonly string[];
          /** When its hosts start. From 0 to 100000000. Default: 0. */
          readonly start?: number;
        }
      | {
          /** Command of a program in any language, such as redis-server --port 6379; its sockets and its clock are simulated. */
          readonly command: string;
          /** Command that fills the folder of a host before its first start, such as initdb -D pgdata; it runs once, and each run gets a copy. */
          readonly prepare?: string;
          /** Number of hosts, each with a process of its own. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen at, as PORT in its environment. From 1 to 65535. */
          readonly port?: number;
          /** Its environment. */
          readonly env?: { readonly [name: string]: string };
          /** When its hosts start. From 0 to 100000000. Default: 0. */
          readonly start?: number;
        }
      | {
          /** A server that needs no file: redis, a small simulated one. */
          readonly use: string;
          /** Number of hosts, each with a server of its own. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen at. From 1 to 65535. Default: 6379. */
          readonly port?: number;
          /** When its hosts start. From 0 to 100000000. Default: 0. */
          readonly start?: number;
        };
  };
  /** Programs that use the services, on hosts of their own. */
  readonly clients?:
    | string
    | {
        readonly [name: string]: {
          /** File with its code, TypeScript or JavaScript. */
          readonly file: string;
          /** Number of hosts, each with a process of its own. From 1 to 1000. Default: 1. */
          readonly hosts?: number;
          /** Port to listen at, as PORT in its environment. From 1 to 65535. */
          readonly port?: number;
          /** Its environment. */
          readonly env?: { readonly [name: string]: string };
          /** Its arguments. */
          readonly args?: readonly string[];
          /** When its hosts start. From 0 to 100000000. Default: 100. */
          readonly start?: number;
        };
      };
  /** Let a node crash where code of its protocol throws; else that ends the run. */
  readonly onError?:
    | 'crash'
    | {
        /** Ticks after the crash, in which the node starts again. From 1 to 100000000. */
        readonly restart: number;
      };
  /** The hosts. */
  readonly cluster?: Cluster;
  /** State of the network until heal. */
  readonly network?: Network;
  /** What simulated clients do; without it there are none. */
  readonly workload?: Workload;
  /** What clients of Maelstrom ask of programs. */
  readonly maelstrom?: {
    /** Workload of Maelstrom. */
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
    /** Mean requests in 1000 ticks, of all clients together. From 0 to 1000000. Default: 5. */
    readonly rate?: number;
    /** Time of the first request. From 0 to 100000000. Default: 1000. */
    readonly start?: number;
    /** Number of clients; by default one for each node. From 1 to 10000. */
    readonly clients?: number;
    /** Who are neighbours, for broadcast. Default: "grid". */
    readonly topology?: 'grid' | 'line' | 'total' | 'tree' | 'tree2' | 'tree3' | 'tree4';
    /** Mean ticks from the beginning of a random partition to its end, and to the next one. From 1 to 100000000. */
    readonly partitions?: number;
    /** Keys that transactions use at a time. From 1 to 1000. Default: 10. */
    readonly keyCount?: number;
    /** Most steps of a transaction. From 1 to 1000. Default: 4. */
    readonly maxTxnLength?: number;
    /** Writes to a key before another replaces it. From 1 to 100000. Default: 16. */
    readonly maxWritesPerKey?: number;
  };
  /** What goes wrong, in any order. */
  readonly faults?: readonly Fault[];
  /** When all faults end and all hosts are up again. */
  readonly heal?:
    | number
    | {
        /** When. From 0 to 100000000. */
        readonly at: number;
        /** False: faults stay, and only the time to converge is counted from here. Default: true. */
        readonly play?: boolean;
      };
  /** Time to converge after heal; 1000 by default, 20000 in profile lan. From 0 to 100000000. */
  readonly converge?: number;
  /** Length of the run; heal + converge by default. From 1 to 100000000. */
  readonly end?: number;
  /** Let the seed draw what the file does not state. Default: false. */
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
        /** Longest delay of a packet. From 1 to 1000000. Default: {"min":1,"max":20}. */
        readonly latency?: SwarmRange;
        /** Largest share of packets that are lost. Default: "2%". */
        readonly loss?: Share;
        /** Largest share of packets that arrive twice. Default: "1%". */
        readonly duplicate?: Share;
        /** Number of clients. From 1 to 1000. Default: {"min":1,"max":5}. */
        readonly clients?: SwarmRange;
        /** Number of keys. From 1 to 100000. Default: {"min":1,"max":16}. */
        readonly keys?: SwarmRange;
        /** Number of operations of all clients together. From 1 to 10000000. Default: {"min":100,"max":400}. */
        readonly operations?: SwarmRange;
        /** Kinds of faults; the seed turns each on or off. Default: ["crash","pause","slow","partition","isolate","oneWay","clog","loss","duplicate","reorder","latency","clock","disk","swizzle","flapping"]. */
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
        /** Most faults of one kind. From 1 to 50. Default: 3. */
        readonly most?: number;
        /** Every key always keeps a quorum of replicas that no fault touches. Default: true. */
        readonly majority?: boolean;
      };
  /** Checkers, and the verdict that each must reach. */
  readonly expect?: Expectations;
  /** Classic testcase whose points the run earns. */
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
  /** When the hosts start. Default: {"together":4,"every":1}. */
  readonly starts?:
    | number
    | readonly number[]
    | {
        /** Number of hosts that start at once. From 1 to 10000. Default: 4. */
        readonly together?: number;
        /** Ticks until the next ones start. From 0 to 100000. Default: 1. */
        readonly every?: number;
      };
  /** Zones of the hosts, in turn; none if left out. */
  readonly zones?: readonly string[];
  /** Weights of the hosts, in turn: a node of weight 2 has twice the tokens. */
  readonly weights?: readonly number[];
  /** Names of the clusters that the hosts belong to, in turn. */
  readonly names?: readonly string[];
  /** Hosts that new nodes ask to join (introducers). Default: ["n1"]. */
  readonly introducers?: readonly Host[];
  /** Consistency level of operations that name none; quorum by default. */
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
  /** Registers: reads and writes; crud: create, read, update, delete; hot-key: nearly all on one key; zipf: keys by Zipf’s law; sequential: one key after the other; mixed: both in turn; churn: keys that are created and deleted; cas: compare-and-set; counters: increments by compare-and-set. Default: "registers". */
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
  /** Operations that a client sends at once, on as many keys. From 1 to 1000. */
  readonly batch?: number;
  /** Share of operations that list a page of keys. */
  readonly lists?: Share;
  /** Time of the first operation; 300 by default, 50 in profile classic, 5000 in lan. From 0 to 100000000. */
  readonly start?: number;
  /** Closed loop: ticks from an answer to the next request of the client; 10 by default. From 0 to 100000000. */
  readonly think?: number;
  /** Open loop: ticks between two requests of a client, which skips one while it waits for an answer. From 1 to 100000000. */
  readonly every?: number;
  /** Timeout of a request; 300 by default, 40 in profile classic. From 1 to 100000000. */
  readonly timeout?: number;
  /** Retries after a definite failure. From 0 to 1000. Default: 0. */
  readonly retries?: number;
  /** Node that a client asks; any: a random one that is up; one: always the same; owner: one for each key. Default: "any". */
  readonly coordinator?: 'any' | 'one' | 'owner';
  /** Clients that watch changes. */
  readonly watch?: {
    /** Number of watchers. From 1 to 1000. Default: 1. */
    readonly watchers?: number;
    /** Prefix of the keys to watch; by default k, all keys of the workload. */
    readonly prefix?: string;
    /** Single key to watch. */
    readonly key?: string;
    /** Events that a watcher accepts at once. From 1 to 1000000. Default: 16. */
    readonly room?: number;
    /** Ticks that it needs for each. From 0 to 100000000. Default: 1. */
    readonly think?: number;
  };
  /** Consistency level of their operations; that of the cluster by default. */
  readonly level?: 'one' | 'quorum' | 'linearizable' | 'cas';
  /** Consistency level of conditional writes, always cas over HTTP; level by default. */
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
  /** The ring has one sequence of epochs, each decided once; at the end all running owners are in the same one, and no change is pending. */
  readonly 'agreed-ring'?: 'holds' | 'broken';
  /** A node that stays down is removed by all running nodes. */
  readonly 'detector-completeness'?: 'holds' | 'broken';
  /** A node that is up and reachable is not removed. */
  readonly 'detector-accuracy'?: 'holds' | 'broken';
  /** When members change, only records whose replicas change are moved. */
  readonly 'minimal-movement'?: 'holds' | 'broken';
  /** A page of keys is in order, and has every key of its range that was written and not deleted. */
  readonly 'complete-listings'?: 'holds' | 'broken';
  /** A watcher gets only changes that last, for each key in the order of versions, and finally the newest one. */
  readonly watches?: 'holds' | 'broken';
  /** A node that stays up replies to every operation in time, whichever other nodes fail. */
  readonly 'bounded-stall'?: 'holds' | 'broken';
  /** A read returns nothing older than a write that completed before the read began, or older by a limited time at most. */
  readonly staleness?: string;
  /** After all faults have ended, all replicas of a key have the same version. */
  readonly convergence?: 'holds' | 'broken';
  /** Each acknowledged increment counts once, and no other does. */
  readonly counters?: 'holds' | 'broken';
  /** While every key has a majority of replicas without faults, enough operations complete. */
  readonly availability?: 'holds' | 'broken' | '1/4' | '1/2' | '3/4' | '9/10' | '99/100' | string;
  /** No two nodes decide differently about the same matter. */
  readonly agreement?: 'holds' | 'broken';
  /** Every assertion by `always` in a service is true each time. */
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

/** Power fails, and what is not durable is lost; the hosts start again at until. */
export interface CrashFault extends FaultStart, HostFaultEnd {
  /** Which hosts. */
  readonly crash: Hosts;
  /** What is on the disk when the host starts again. Default: "kept". */
  readonly disk?:
    | 'kept'
    | 'lost'
    | {
        /** Host whose disk it gets. */
        readonly swapped?: Host;
        /** Age of the copy that is put back, counted from when the host stopped; of a copied disk, from now. From 1 to 100000000. */
        readonly older?: number;
        /** Host of whose node it runs a second process, from a copy of the disk. */
        readonly copied?: Host;
      };
}

/** Hosts start again; one that is up crashes first. */
export interface RestartFault extends FaultStart {
  /** Which hosts. */
  readonly restart: Hosts;
  /** What is on the disk when the host starts again. Default: "kept". */
  readonly disk?:
    | 'kept'
    | 'lost'
    | {
        /** Host whose disk it gets. */
        readonly swapped?: Host;
        /** Age of the copy that is put back, counted from when the host stopped; of a copied disk, from now. From 1 to 100000000. */
        readonly older?: number;
        /** Host of whose node it runs a second process, from a copy of the disk. */
        readonly copied?: Host;
      };
}

/** The process is paused: packets and timers wait. */
export interface PauseFault extends FaultStart, HostFaultEnd {
  /** Which hosts. */
  readonly pause: Hosts;
}

/** A paused process continues. */
export interface ResumeFault extends FaultStart {
  /** Which hosts. */
  readonly resume: Hosts;
}

/** Everything that arrives at the host is delayed. */
export interface SlowFault extends FaultStart, HostFaultEnd {
  /** Which hosts. */
  readonly slow: Hosts;
  /** Delay; 0 ends it. From 0 to 100000000. */
  readonly by: number;
}

/** The clock of a host is wrong. */
export interface ClockFault extends FaultStart, HostFaultEnd {
  /** Which hosts, and what is wrong. */
  readonly clock: {
    /** Which hosts. */
    readonly host: Hosts;
    /** Constant offset; negative: behind. From -1000000000 to 1000000000. */
    readonly offset?: number;
    /** Speed: 11/10 gains a tick in ten. */
    readonly drift?: number | string;
    /** Single jump. From -1000000000 to 1000000000. */
    readonly step?: number;
    /** True: the clock stops. */
    readonly freeze?: true;
    /** True: it is right again. */
    readonly sound?: true;
  };
}

/** The disk of a host is slow, full or damaged. */
export interface DiskFault extends FaultStart, HostFaultEnd {
  /** Which hosts, and what is wrong. */
  readonly disk: {
    /** Which hosts. */
    readonly host: Hosts;
    /** Delay until entries are durable. From 1 to 100000000. */
    readonly slow?: number;
    /** Nothing becomes durable. */
    readonly stall?: true;
    /** No more entries are accepted. */
    readonly full?: true;
    /** A crash leaves a torn entry. */
    readonly torn?: true;
    /** Share of the durable entries that cannot be read at the next start. */
    readonly rot?: Share;
    /** True: it is right again. */
    readonly sound?: true;
  };
}

/** The process of a service gets a signal, and exits unless it handles that; restart starts it again. */
export interface SignalFault extends FaultStart {
  /** Which hosts. */
  readonly signal: Hosts;
  /** Which signal. Default: "SIGTERM". */
  readonly name?: 'SIGTERM' | 'SIGINT' | 'SIGHUP' | 'SIGUSR2' | 'SIGKILL';
}

/** Hosts hand over their keys and leave the ring; needs the setting agreedRing. */
export interface LeaveFault extends FaultStart {
  /** Which hosts. */
  readonly leave: Hosts;
}

/** An operator removes hosts from the ring that are lost for good. */
export interface DismissFault extends FaultStart {
  /** Which hosts. */
  readonly dismiss: Hosts;
  /** True: nobody waits for what only they held. */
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
  /** Longest additional delay. From 1 to 100000000. Default: 10. */
  readonly by?: number;
}

/** Packets take longer, or shorter. */
export interface LatencyFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** How long. */
  readonly latency: Latency;
}

/** Packets wait at the link, and continue in order when it ends. */
export interface ClogFault extends FaultStart, LinkFaultEnd {
  /** Which links: { from, to }. */
  readonly clog: {
    /** Senders; all hosts by default. */
    readonly from?: FixedHosts;
    /** Receivers; all hosts by default. */
    readonly to?: FixedHosts;
  };
}

/** The capacity of a link is limited. */
export interface BandwidthFault extends FaultStart, LinkFaultEnd, LinkSides {
  /** Packets a tick; more wait in a queue, and are lost beyond its length. */
  readonly bandwidth:
    | number
    | {
        /** Packets that a link carries per tick. From 1 to 1000000. */
        readonly packetsPerTick: number;
        /** Queue length of a link; excess packets are dropped. From 0 to 1000000. Default: 1000. */
        readonly queue?: number;
      };
}

/** A single packet is lost, late, or arrives twice. */
export interface PacketFault extends FaultStart, LinkFaultEnd {
  /** Which packet, and what happens to it. */
  readonly packet: {
    /** The sender. */
    readonly from: Host;
    /** The receiver. */
    readonly to: Host;
    /** Tick in which it is sent, after that of the fault. From 0 to 100000000. */
    readonly sent: number;
    /** Which of the packets of this link and tick. From 1 to 1000000. Default: 1. */
    readonly nth?: number;
    /** It is lost. */
    readonly lost?: true;
    /** It arrives twice. */
    readonly twice?: true;
    /** Additional delay. From 1 to 100000000. */
    readonly late?: number;
  };
}

/** Network partition: hosts of different groups do not reach each other; majority, minority, ring-of-majorities or bridge: the seed chooses the groups. */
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
        /** A key: its PRIMARY replica is cut off. */
        readonly 'isolate-primary': string;
      };
  /** Cut only links from an earlier group to a later one. Default: false. */
  readonly oneWay?: boolean;
  /** A partition that comes and goes; needs until. */
  readonly flapping?: {
    /** Ticks from one partition to the next. From 1 to 100000000. */
    readonly every: number;
    /** Ticks that each lasts. From 1 to 100000000. */
    readonly for: number;
  };
}

/** Links are cut in one direction. */
export interface OneWayFault extends FaultStart, LinkFaultEnd {
  /** Which links. */
  readonly oneWay: {
    /** Senders. */
    readonly from: FixedHosts;
    /** Receivers. */
    readonly to: FixedHosts;
  };
}

/** Packets from and to these hosts wait, and continue in order when it ends. */
export interface HoldFault extends FaultStart, HostFaultEnd {
  /** Which hosts. */
  readonly hold: FixedHosts;
}

/** Links of hosts are clogged one by one in random order, and opened in another. */
export interface SwizzleFault extends FaultStart {
  /** Which hosts. */
  readonly swizzle: FixedHosts;
  /** Ticks from one host to the next. From 1 to 100000000. Default: 50. */
  readonly every?: number;
  /** When it ends; by default at heal or at the end of the run. From 0 to 100000000. */
  readonly until: number;
}

/** Hosts restart one after the other. */
export interface RollingRestartFault extends FaultStart {
  /** How. */
  readonly 'rolling-restart': {
    /** Ticks from one host to the next. From 1 to 100000000. */
    readonly every: number;
    /** Time for which each is down. From 1 to 100000000. */
    readonly down: number;
    /** Which hosts, in this order. Default: "all". */
    readonly hosts?: FixedHosts;
  };
}

/** Many hosts crash at once, and start again at until. */
export interface MassFailureFault extends FaultStart, HostFaultEnd {
  /** Which hosts, or which share of all. */
  readonly 'mass-failure':
    | {
        /** Share of all hosts, drawn from the seed. */
        readonly share: Share;
      }
    | {
        /** Which hosts. */
        readonly hosts: FixedHosts;
      };
}

/** A host starts only now. */
export interface JoinFault extends FaultStart {
  /** Which host; not the only introducer. */
  readonly join: Host;
}

/** An operator steers a pending change of the ring. */
export interface ChangeFault extends FaultStart {
  /** Undo it, stop it, or continue it. */
  readonly change: 'cancel' | 'halt' | 'go-on';
}

/** Every link loses a share of packets from now on (classic testcases). */
export interface SetLossFault extends FaultStart {
  /** Share of packets; 0 ends it. */
  readonly 'set-loss': Share;
}

/** Ends a fault of links early. */
export interface RemoveFault extends FaultStart {
  /** Name of the fault. From 0 to 2000000000. */
  readonly remove: number;
}

/** Ends all faults at this moment, besides the heal of the whole file. */
export interface HealFault extends FaultStart {
  /** Always true. */
  readonly heal: true;
}

/** A client sends one request. */
export interface OperationFault extends FaultStart {
  /** What it asks for. */
  readonly operation: {
    /** Writes a key that must not exist. */
    readonly create?: string;
    /** Reads a key. */
    readonly read?: string;
    /** Writes a key that must exist. */
    readonly update?: string;
    /** Writes a key, whatever is there. */
    readonly put?: string;
    /** Deletes a key. */
    readonly delete?: string;
    /** Compare-and-set: writes a key if it holds the value of `from`. */
    readonly cas?: string;
    /** Value that cas expects; null: none. */
    readonly from?: string | null;
    /** Value that create, update, put and cas write; null with cas only. */
    readonly value?: string | null;
    /** Consistency level; that of the cluster by default. */
    readonly level?: 'one' | 'quorum' | 'linearizable' | 'cas';
    /** A write that counts hints for absent replicas; it promises nothing. */
    readonly sloppy?: true;
    /** Time to live of the written value. From 1 to 100000000. */
    readonly ttl?: number;
    /** Host that the client asks; any: a random one that is up. Default: "any". */
    readonly by?: 'any' | Host;
    /** Value that a read must find, for the checker expected-reads; null: none. */
    readonly expect?: string | null;
    /** Number of the operation, from 0. From 0 to 2000000000. */
    readonly request?: number;
  };
}

/** A client sends one request to a program, in the words of Maelstrom. */
export interface CallFault extends FaultStart {
  /** Body of the message, as JSON. */
  readonly call: string;
  /** Client that sends it, and waits for the reply. From 1 to 100000. Default: 1. */
  readonly client?: number;
  /** Host that the client asks. */
  readonly by: Host;
  /** Timeout of the request. From 1 to 100000000. Default: 5000. */
  readonly timeout?: number;
  /** It reads what is there in the end, for the checkers. */
  readonly final?: true;
}

/** The fields of every fault. */
export interface FaultStart {
  /** When it begins. From 0 to 100000000. */
  readonly at: number;
  /** Names the fault for its random draws; 1000 × its place in the list by default. From 0 to 2000000000. */
  readonly number?: number;
}

/** The end of a fault of hosts. */
export interface HostFaultEnd {
  /** When it ends; by default at heal or at the end of the run. The process, clock or disk is sound again then, whatever else was done to it. From 0 to 100000000. */
  readonly until?: number;
}

/** The end of a fault of links. */
export interface LinkFaultEnd {
  /** When it ends; by default at heal or at the end of the run. From 0 to 100000000. */
  readonly until?: number;
  /** Name by which remove ends it; its number by default. From 0 to 2000000000. */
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
      /** Number of hosts, drawn from the seed. From 1 to 10000. */
      readonly random: number;
    };

/** Hosts, also those that depend on what the run has come to. */
export type Hosts =
  | Host
  | readonly Host[]
  | 'all'
  | 'random'
  | {
      /** Number of hosts, drawn from the seed. From 1 to 10000. */
      readonly random: number;
    }
  | {
      /** A key. */
      readonly 'replicas-of': string;
      /** Places on its preference list: primary, secondary, tertiary, 3 …. */
      readonly ranks:
        | 'primary'
        | 'secondary'
        | 'tertiary'
        | number
        | readonly ('primary' | 'secondary' | 'tertiary' | number)[];
    }
  | {
      /** A key: the first live host that is no replica of it. */
      readonly 'bystander-of': string;
    }
  | {
      /** The number of an earlier act: the hosts that it chose. From 0 to 2000000000. */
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
  /** Silence after which a member is suspected. From 1 to 1000000. */
  readonly suspectAfterTicks?: number;
  /** Silence counts from when the newest heartbeat was sent, not from when it was received. */
  readonly suspectBySending?: boolean;
  /** Silence after which a member is removed, counted from its last heartbeat. From 1 to 1000000. */
  readonly removeAfterTicks?: number;
  /** Retry interval of a join request. From 1 to 1000000. */
  readonly joinRetryTicks?: number;
  /** Replication factor N. From 1 to 100. */
  readonly replicas?: number;
  /** Quorum: replicas that a write (W) and a read (R) need. From 1 to 100. */
  readonly quorum?: number;
  /** Timeout of an operation at its coordinator. From 1 to 1000000. */
  readonly operationTimeoutTicks?: number;
  /** Virtual nodes (tokens) of each node on the ring. From 1 to 4096. */
  readonly tokensPerNode?: number;
  /** Stabilization: time from a change of the ring to the first offer of records. From 1 to 1000000. */
  readonly stabilizeDelayTicks?: number;
  /** Stabilization: delay between the offers of successive surviving replicas. From 1 to 1000000. */
  readonly stabilizeStaggerTicks?: number;
  /** Stabilization: retry interval of an unanswered offer. From 1 to 1000000. */
  readonly offerRetryTicks?: number;
  /** Rounds of gossip between two messages to a removed member; 0: none. From 0 to 1000. */
  readonly knockEveryRounds?: number;
  /** Failure detector; waves assumes that all clocks agree and that no host restarts. */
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
  /** Maximum lifetime of a hint and minimum of a tombstone; 0: no hints, no purging. From 0 to 1000000. */
  readonly hintLifeTicks?: number;
  /** Purge a tombstone once all owners have it, not once it is old. */
  readonly purgeCompares?: boolean;
  /** Refuse records that were purged. */
  readonly purgeFloor?: boolean;
  /** Count replicas that have no value in the quorum of a read. */
  readonly readCountsAnswers?: boolean;
  /** Create, update and delete ask a quorum whether the key exists, and then write. */
  readonly judgeByQuorum?: boolean;
  /** Read repair before the answer: a quorum holds what a read returns. */
  readonly readWriteBack?: boolean;
  /** Agree on the owners of the ring by consensus, epoch by epoch. */
  readonly agreedRing?: boolean;
  /** Interval between the messages of a node about the ring epoch. From 1 to 1000000. */
  readonly ringIntervalTicks?: number;
  /** Absence after which an owner is removed from the agreed ring; 0: never. From 0 to 1000000. */
  readonly evictAfterTicks?: number;
  /** Absence of a joining node after which its change of the ring is undone. From 1 to 1000000. */
  readonly joinPatienceTicks?: number;
  /** Nodes that a new ring needs, with those that are joining, before it accepts writes. From 1 to 10000. */
  readonly expectedOwners?: number;
  /** Maximum number of records offered to one node at once. From 1 to 2147483647. */
  readonly offersAtOnce?: number;
  /** Refuse requests of an earlier epoch of the ring. */
  readonly fenceEpochs?: boolean;
  /** While the ring changes, require quorums of both rings, not of the next one alone. */
  readonly jointQuorums?: boolean;
  /** A change of the ring waits until enough old owners have handed over. */
  readonly countOldOwners?: boolean;
  /** A node that lost ownership discards its data. */
  readonly discardWhenOut?: boolean;
  /** Default consistency level. */
  readonly level?: 'one' | 'quorum' | 'linearizable' | 'cas';
  /** A read asks all replicas at once, not only as many as must answer. */
  readonly readAsksAll?: boolean;
  /** Time until a read asks more replicas. From 1 to 1000000. */
  readonly nextReplicaTicks?: number;
  /** Timeout of a ballot of the consensus register. From 1 to 1000000. */
  readonly ballotPatienceTicks?: number;
  /** Maximum backoff after a lost ballot, doubled up to four times. From 1 to 10000. */
  readonly ballotBackoffTicks?: number;
  /** Requests that a record of the consensus register remembers. From 0 to 1000. */
  readonly lineageLength?: number;
  /** A replica refuses ballots below its promise. */
  readonly keepPromises?: boolean;
  /** Log entries above which a snapshot may be taken; 0: no snapshots. From 0 to 1000000. */
  readonly snapshotAfterEntries?: number;
  /** Take a snapshot when the log is this many times larger than the state. From 1 to 1000. */
  readonly snapshotGrowth?: number;
  /** A restarted node continues with the ring that it last knew. */
  readonly rememberMembers?: boolean;
  /** A node that was paused does not count the pause as silence of others. */
  readonly excuseByOwnLag?: boolean;
  /** A replica ignores writes that are addressed to its previous incarnation. */
  readonly fenceRestarts?: boolean;
  /** A version includes the incarnation of its writer. */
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
  /** Hints count in the quorum of every write, not only of a sloppy one. */
  readonly countHints?: boolean;
  /** A replica whose disk lost entries does not reply until it has recovered them. */
  readonly vouchForWhole?: boolean;
  /** A replica acknowledges a write only when it is durable. */
  readonly acknowledgeDurable?: boolean;
}
