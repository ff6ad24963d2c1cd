import type { Choices, Cluster, Duration, Marker, State, StepUnit, View, Violation } from "./index.js";

/** The attributes of `<ringside-player>`. */
export interface RingsidePlayerAttributes {
  /** The name of a built-in scenario. */
  scenario?: string;
  /** A share link, or the URL of a scenario file. */
  src?: string;
  /** The moment to start at. One after the end of the story means its end. */
  at?: Duration | "end";
  /** The marker to start at, from 1. */
  step?: number | string;
  seed?: number | string;
  view?: View | "both" | "what-if";
  /** Where a sequence diagram begins, such as `20ms`. By default it shows the whole story, or the latest requests that fit. */
  from?: string;
  /** Beside the run, the same steps with these keys of `[cluster]` changed, such as `r=2 w=2`. */
  versus?: string;
  controls?: "transport" | "full" | "sliders" | "lesson" | "challenge" | "none";
  theme?: "auto" | "light" | "dark";
  palette?: "wong" | "tol";
  /** A factor on the automatic pace. */
  speed?: number | string;
  caption?: string;
  /** The URL of an SVG to show until the first click. */
  figure?: string;
  autoplay?: boolean;
  /** The height in pixels, from 100 to 10000. By default it follows the width. */
  height?: number | string;
  /** Leaves out generated headlines, counters, legends and captions. */
  bare?: boolean;
  /** Shows the scenario's title above the picture. */
  heading?: boolean;
  /** What to leave out, separated by commas or spaces: positions, timestamps, vectors, tally, late, background, baseline. */
  hide?: string;
  /** The member that the Gossip view is about. */
  node?: string;
  /** The length of a GIF, such as `8s`. A player ignores it. */
  duration?: string;
  /** What the reader may change, separated by commas: n, r, w, quorum, versions, read_repair, nodes, vnodes, keys, tokens, down. */
  tune?: string;
  /** Labelled alternatives among which the reader chooses, such as `ONE: r=one; ALL: r=all`. */
  cases?: string;
  /** Playback starts over after a short rest. */
  loop?: boolean;
}

/** The `detail` of each event. */
export interface RingsidePlayerEventDetails {
  ready: Record<string, never>;
  play: State;
  pause: State;
  step: State;
  /** `choices` has the values of what `tune` names, and whatever else was chosen. */
  change: State & { choices?: Choices };
  marker: Marker;
  violation: Violation;
  error: { message: string };
  resize: { height: number };
}

export type RingsidePlayerEventMap = {
  [Name in keyof RingsidePlayerEventDetails]: CustomEvent<RingsidePlayerEventDetails[Name]>;
};

/** Assigning null removes the attribute. */
type Reflected = {
  [Name in Exclude<keyof RingsidePlayerAttributes, "step" | "autoplay" | "bare" | "heading" | "loop">]: Required<RingsidePlayerAttributes>[Name] | null;
};

type ClusterMethod =
  | "back" | "seek" | "put" | "get" | "delete" | "apply" | "config" | "set" | "state" | "ops" | "claims"
  | "exportTrace" | "exportSvg" | "link";

/** The methods of `Cluster` return promises here, because the first call loads the simulator. */
type Methods = {
  [Name in ClusterMethod]: (...args: Parameters<Cluster[Name]>) => Promise<ReturnType<Cluster[Name]>>;
};

type Listen<Options> = <Name extends keyof RingsidePlayerEventMap>(
  type: Name,
  listener: (this: RingsidePlayer, event: RingsidePlayerEventMap[Name]) => void,
  options?: boolean | Options,
) => void;

export interface RingsidePlayer extends HTMLElement, Reflected, Methods {
  /** An inline scenario, as TOML. */
  text: string | undefined;
  autoplay: boolean;
  bare: boolean;
  heading: boolean;
  loop: boolean;
  /** Calling it steps forward. Assigning to it sets the attribute `step`. */
  get step(): (n?: number, unit?: StepUnit) => Promise<void>;
  set step(marker: number | string | null);
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Repeats the story with these choices and the earlier ones, and shows the corresponding moment. Drops later actions, with a warning. */
  choose(choices: Choices): Promise<void>;
  addEventListener: Listen<AddEventListenerOptions> & HTMLElement["addEventListener"];
  removeEventListener: Listen<EventListenerOptions> & HTMLElement["removeEventListener"];
}

declare global {
  interface HTMLElementTagNameMap {
    "ringside-player": RingsidePlayer;
  }
}
