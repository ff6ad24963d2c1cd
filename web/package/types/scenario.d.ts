// A scenario as an object, with the keys of a scenario file.

/** A number with a unit, such as `"20ms"` or `"1.5s"`. */
export type Duration = string;
/** A key or a value of the store: a string, or a number that stands for its text. It is checked only at run time. */
// biome-ignore lint/suspicious/noExplicitAny: released programs read these fields as strings, and others assign numbers to them
export type Content = any;
/** A probability, such as `"1/100"` or `"1%"`. */
export type Ratio = string;
/** The name of a node, or its place in a key's preference list, such as `"cart#2"`. Write a numbered node as `"234"`. */
export type NodeName = string;
export type ReadLevel = number | "one" | "quorum" | "all" | "local-one" | "local-quorum" | "each-quorum";
export type WriteLevel = ReadLevel | "any";
/** `failed`: a write stored nothing, or a get has no answer. `unknown`: the write may have been stored. */
export type Outcome = "ok" | "failed" | "unknown";
export type Verdict = "holds" | "broken" | "not-applicable";
export type Property =
  | "fresh-reads" | "read-your-writes" | "monotonic-reads" | "linearizable" | "no-lost-writes" | "no-resurrection"
  | "causal-siblings" | "unique-dots" | "hint-conservation" | "convergence" | "ring-agreement";
export type MessageKind =
  | "write" | "write-ack" | "read" | "read-reply" | "forward" | "repair" | "repair-ack" | "hint" | "hint-ack"
  | "gossip" | "merkle" | "collect" | "collect-ack" | "transfer" | "transfer-ack";

/** The settings that can change while a cluster runs. */
export interface LiveSettings {
  /** Replicas per key, in total or per datacenter. */
  n: number | Record<string, number>;
  /** Replies that a get waits for. */
  r: ReadLevel;
  /** Acknowledgements that a put waits for. */
  w: WriteLevel;
  quorum: "sloppy" | "strict";
  read_repair: "async" | "blocking" | "off";
  hinted_handoff: boolean;
  hint_window: Duration;
  /** An interval, or `"off"`. */
  anti_entropy: string;
  /** An interval, or `"off"`. */
  gossip: string;
  gossip_fanout: number;
  /** Such as `"phi 8"`, `"timeout 500ms"` or `"off"`. */
  failure_detector: string;
  /** `"keep"`, `"all-replicas"`, or a grace period. */
  tombstones: string;
  timeout: Duration;
  /** Entries that a version vector keeps; 0 keeps all. */
  clock_limit: number;
  pending_acks: "extra" | "count";
  stream_from: "giver" | "any";
  /** The reads and writes that a node can do in a second. */
  capacity?: number | "none";
}

/** The keys of `[cluster]`. */
export interface Settings extends LiveSettings {
  /** A count, or names. */
  nodes: number | string[];
  /** Tokens per node: one number, or one for each listed node. */
  vnodes: number | Record<string, number>;
  /** Varies the positions of hashed tokens. */
  salt?: number;
  /** The shape of Merkle trees: 2 to 16 children per node, and 1 to 4 levels below the root. */
  merkle?: { width?: number; depth?: number };
  partitioning: "tokens" | "even" | { partitions: number };
  /** The rack of each node. */
  zones?: Record<string, string>;
  /** The nodes of each datacenter. */
  centres?: Record<string, string[]>;
  versions: "dotted" | "plain" | "last-write-wins";
  counters: "per-actor" | "per-key";
  /** Whether a get asks all replicas, or only as many as it needs. Absent means `"all"`, except under the preset `"cassandra"` of format 2. */
  read_fanout?: "all" | "needed";
  /** Which node coordinates a request. The default is `"replica"` in format 1, and `"any"` in format 2. */
  coordinator?: "replica" | "any";
  /** Which node keeps a hint. Absent means `"fallback"`, except under the preset `"cassandra"` of format 2. */
  hint_holder?: "fallback" | "coordinator";
  /** Whose rules requests follow. Absent means `"dynamo"`, except under the preset `"cassandra"` of format 2. */
  rules?: "dynamo" | "cassandra";
  /** Whether clients stay in their own datacenters, or ask any node. With several datacenters, the default is `"local"`. */
  client_routing?: "any" | "local";
  /** `"every-write"`, or an interval. */
  sync: string;
}

/** The settings of a new cluster. Of the aliases that a file accepts, only these are declared. */
export interface ClusterSetup extends Partial<Settings> {
  /** The store whose settings replace the defaults. */
  preset?: "dynamo" | "riak" | "cassandra";
  /** The nodes of each datacenter. `config()` returns them as `centres`. */
  datacenters?: Settings["centres"];
  /** The rack of each node, or the nodes of each rack. `config()` returns them as `zones`. */
  racks?: Record<string, string> | Record<string, string[]>;
  /** An alias of `n`. */
  replication_factor?: Settings["n"];
}

/** Chosen positions, from 0 to `size` − 1. Nodes and keys that are not listed are hashed. */
export interface Ring {
  /** The default is 100. */
  size?: number;
  tokens?: Record<string, number | number[]>;
  keys?: Record<string, number>;
}

export interface Network {
  /** Such as `"1ms"`, `"uniform 1ms 10ms"` or `"lnkd-ssd"`, for all messages or by leg. */
  delay?: string | Partial<Record<"write" | "ack" | "read" | "reply" | "other", string>>;
  loss?: Ratio;
  duplicate?: Ratio;
  /** The links between datacenters. */
  between?: { delay?: string };
}

export interface RequestOptions {
  id?: string;
  client?: string;
  /** The node that the client contacts. */
  via?: NodeName;
}

export interface ReadOptions extends RequestOptions {
  r?: ReadLevel;
}

export interface WriteOptions extends RequestOptions {
  w?: WriteLevel;
  /** The id of the operation whose context the write carries, or `"none"`. */
  context?: string;
}

/** An omitted field matches every message. */
export interface MessageFilter {
  kind?: MessageKind;
  from?: NodeName;
  to?: NodeName;
}

/** A request, a fault or an admin action. Set exactly one key. */
export interface Action {
  put?: WriteOptions & { key: Content; value: Content };
  get?: ReadOptions & { key: Content };
  delete?: WriteOptions & { key: Content };
  workload?: "stop" | { clients?: number; rate?: number; keys?: number; zipf?: string; reads?: Ratio; for?: Duration };
  crash?: NodeName;
  restart?: NodeName | { node: NodeName; disk?: "kept" | "old" | "empty" };
  wipe?: NodeName;
  pause?: NodeName;
  resume?: NodeName;
  slow?: { node: NodeName; factor: number };
  skew?: { node: NodeName; by: Duration };
  drift?: { node: NodeName; rate: string };
  partition?: NodeName[][];
  link?: { from: NodeName; to: NodeName; delay?: string; loss?: Ratio; cut?: boolean };
  network?: { delay?: string; loss?: Ratio; duplicate?: Ratio };
  heal?: true;
  hold?: MessageFilter | { message: number };
  release?: MessageFilter | { message: number };
  deliver?: { message: number };
  drop?: (MessageFilter & { count?: number }) | { message: number };
  duplicate?: (MessageFilter & { count?: number }) | { message: number };
  replay?: MessageFilter & { count?: number };
  corrupt?: MessageFilter & { count?: number };
  join?: NodeName;
  leave?: NodeName;
  abort?: NodeName;
  remove?: NodeName;
  replace?: { dead: NodeName; new: string };
  repair?: NodeName;
  set?: Partial<LiveSettings>;
}

/** An action `at` a time, or `after` the operation with that id. Without either, it follows the step before it. */
export interface Step extends Action {
  at?: Duration;
  after?: string;
  plus?: Duration;
  say?: string;
  note?: true;
}

export interface Hint {
  holder: string;
  owner: string;
}

/** Names the property that an expectation is about. `claim` is an alias. */
type OfProperty = { property: Property } | { claim: Property };

export type Expectation = { at?: Duration } & (
  | { op: string; outcome?: Outcome; values?: Content[]; replies?: NodeName[]; hinted?: Hint[] }
  | (OfProperty & { verdict: Verdict | "violated" })
  | { key: Content; node: NodeName; values: Content[] }
  | { hints: number }
);

/** A requirement of a challenge. It may name several requests, and its property holds unless it says otherwise. */
export type Need = { text: string } & (
  | Expectation
  | { at?: Duration; op: string[]; outcome?: Outcome; values?: Content[]; replies?: NodeName[]; hinted?: Hint[] }
  | ({ at?: Duration } & OfProperty)
);

export interface Challenge {
  tune: ("n" | "r" | "w" | "quorum" | "versions" | "read_repair")[];
  /** Such as `"r=2 w=2"`, or `"none"`. */
  solution: string;
  because: string;
  need: Need[];
}

/** A note in the picture. It has exactly one of the six subjects. */
export interface Callout {
  node?: NodeName;
  /** A token of `ring`, by its position. */
  token?: number;
  key?: Content;
  op?: string;
  client?: string;
  datacenter?: string;
  /** Inline Markdown, at most 200 bytes. */
  text: string;
  /** A time, or the id of a request for its end. */
  from?: string;
  until?: string;
  /** The side of a comparison that has it. */
  side?: "left" | "right" | "both";
}

/** Hexadecimal colours, such as `"#d62828"`. */
export interface Colours {
  nodes?: Record<string, string>;
  /** `"none"` is transparent. */
  ground?: string;
  ink?: string;
}

/** Settings can be at the top level or in `cluster`. */
export interface Scenario extends ClusterSetup {
  /** The format, which decides some defaults. The default is 2. */
  ringside?: 1 | 2;
  title?: string;
  about?: string;
  /** The language of your texts, such as `"de"`. */
  lang?: string;
  seed?: number;
  until?: Duration;
  /** Keys that are on all their replicas before the first step. */
  data?: Record<string, Content>;
  /** This many further keys, stored before the first step. */
  filler?: number;
  cluster?: ClusterSetup;
  ring?: Ring;
  network?: Network;
  step?: Step[];
  expect?: Expectation[];
  challenge?: Challenge;
  callout?: Callout[];
  /** Other texts for built-in labels, by their English text. `""` hides one. */
  words?: Record<string, string>;
  colours?: Colours;
}
