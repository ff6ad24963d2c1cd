import type {
  Action, Duration, Hint, LiveSettings, Outcome, Property, ReadOptions, Scenario, Settings, Verdict, WriteOptions,
} from "./scenario.js";

export * from "./scenario.js";

export type View = "ring" | "cluster" | "quorum" | "overlap" | "sequence" | "spacetime" | "merkle" | "gossip" | "rebalancing" | "members" | "versions" | "charts";
export type StepUnit = "event" | "message" | "request" | "gossip round";
/** The URL or the bytes of the simulator. */
export type WasmSource = string | URL | ArrayBuffer | Uint8Array;

/** Loads the simulator, by default from this package. Await it before `new Cluster()`. */
export default function init(wasm?: WasmSource): Promise<void>;

export interface State {
  /** Events up to the current moment. */
  position: number;
  /** Events simulated so far. */
  events: number;
  at_ms: number;
  playing: boolean;
}

/** What a reader can choose in a figure. */
export interface Choices {
  /** The label of one of the figure's `cases`. */
  case?: string;
  n?: number;
  /** With datacenters, a level such as "local-quorum". */
  r?: number | string;
  w?: number | string;
  quorum?: "strict" | "sloppy";
  versions?: "dotted" | "last-write-wins";
  read_repair?: "off" | "async" | "blocking";
  /** The number of nodes with which the cluster begins, up to 50. */
  nodes?: number;
  vnodes?: number;
  /** Positions on a placed ring, by key. */
  keys?: Record<string, number>;
  /** Positions on a placed ring, by node. */
  tokens?: Record<string, number>;
  /** The nodes of the story's first crash or, without one, those that are down from the start. */
  down?: string[];
}

export interface SvgOptions {
  /** Such as "640x400", or "640" for the height that the moment needs. By default the picture has a layout for every size. */
  size?: string | [width: number, height: number];
  /** Leaves out generated headlines, counters, legends and captions. */
  bare?: boolean;
  /** What to leave out: positions, timestamps, vectors, tally, late, background, baseline. */
  hide?: string | string[];
}

/** A client's request, as in `ringside run --json`. */
export interface Operation {
  id: string;
  client: string;
  kind: "put" | "get" | "delete";
  key: string;
  via: string;
  coordinator: string | null;
  start_ms: number;
  /** Null while the request is pending. */
  end_ms: number | null;
  /** Null while the request is pending. */
  outcome: Outcome | null;
  /** Whether a get violates `fresh-reads`; null unless it is a get that has succeeded. The player always gives it. */
  stale?: boolean | null;
  /** What a put wrote. */
  value: string | null;
  /** What a get returned: several values are siblings, none means not found. */
  values: string[];
  /** The nodes whose replies counted. */
  replies: string[];
  hinted: Hint[];
  error: string | null;
}

/** The result of checking a property, as in `ringside run --json`. */
export interface PropertyResult {
  claim: Property;
  verdict: Verdict;
  /** Whether a violation in this run would be a bug. `unless` says what the settings guarantee. */
  owed: boolean;
  /** Operation ids, then nodes. */
  witness: string[];
  why: string;
}

/** Something that can violate a guaranteed property. */
export interface Exception {
  /** The mildest class of `ringside find` that can bring it about; null if that does not try it by default. */
  fault: "loss" | "partition" | "crash" | "clock" | "disk" | null;
  /** Such as "a disk is lost". */
  text: string;
}

export interface CheckedProperty extends PropertyResult {
  /** The exceptions to its guarantee; null if the settings do not guarantee the property. */
  unless: Exception[] | null;
}

/** A stop of a lesson, or a step with a `say` text. */
export interface Marker {
  position: number;
  at_ms: number;
  text: string;
}

export interface Violation extends Pick<PropertyResult, "claim" | "owed" | "why"> {
  position: number;
}

/** A deterministic, simulated cluster. Time passes only in `run`, `step` and `seek`. Invalid input throws an `Error`. */
export class Cluster {
  /** Takes settings, the text of a scenario file, or a link such as `"#s=stale-read"`. */
  constructor(scenario?: Scenario | string);
  /** Starts a put and returns its id. */
  put(key: string, value: string, options?: WriteOptions): string;
  /** Starts a get and returns its id. */
  get(key: string, options?: ReadOptions): string;
  /** Starts a delete and returns its id. */
  delete(key: string, options?: WriteOptions): string;
  /** Applies `{ crash: "A" }`, or the same as TOML. Returns an id if the action is a request. */
  apply(action: Action | string): string | undefined;
  /** Runs for `duration`, by default until the cluster is quiet. */
  run(duration?: Duration): void;
  /** Steps forward, by default by one event. */
  step(n?: number, unit?: StepUnit): void;
  /** Steps back, by default by one event. */
  back(n?: number, unit?: StepUnit): void;
  /** Goes to a time, to the end of the story, or to an event by its number. */
  seek(when: Duration | "end" | number): void;
  /** Repeats the story with these choices and the earlier ones. */
  choose(choices: Choices): void;
  op(id: string): Operation;
  /** The requests that have started by now. */
  ops(): Operation[];
  /** Checks every property at the current moment. */
  claims(): CheckedProperty[];
  /** The markers among the events simulated so far. */
  markers(): Marker[];
  /** The violations among the events simulated so far. */
  violations(): Violation[];
  state(): State;
  config(): Settings;
  /** Changes settings from the current moment on. */
  set(settings: Partial<LiveSettings>): void;
  /** The URL fragment that opens this moment on the page. */
  link(): string;
  /** 16 hex digits over the trace so far, equal on every machine. */
  digest(): string;
  /** The trace as JSON lines. */
  exportTrace(): string;
  /** The current moment as an SVG file, by default the ring. */
  exportSvg(view?: View | "what-if", options?: SvgOptions): string;
  /** Releases the memory without waiting for garbage collection. The cluster is unusable afterwards. */
  free(): void;
}
