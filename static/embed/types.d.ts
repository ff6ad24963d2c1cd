// What the element, the live run and the wasm know of each other.

export interface State {
  position: number;
  events: number;
  at_ms: number;
  playing: boolean;
}

/** A marker or a violation. */
export interface Mark {
  position: number;
}

export interface Slider {
  name: string;
  value: number;
  max: number;
  /** The value in words. */
  text: string;
  /** Why it cannot be moved. */
  fixed: string | null;
}

export interface NodeButton {
  name: string;
  label: string;
  /** What a click does. */
  does: string;
  down: boolean;
  /** Centre and radius in pixels, if the view draws the node. */
  disc: [number, number, number] | null;
}

/** A stretch of text, and the elements around it from the inside out. */
export type Span = [text: string, tags: ("code" | "em" | "strong")[]];

/** A sentence in bold, and what follows it. */
export type Paragraph = [string, string];

/** Its texts are inline Markdown. */
export interface Lesson {
  place: string;
  title: string;
  text: string[];
  /** Whether it replaces the narration. */
  told: boolean;
  /** The response to a wrong attempt at the previous step's task. */
  mistake?: string | null;
  question: { ask: string; choices: string[]; chosen: number | null; right: number | null; because: Paragraph | null } | null;
  task: { text: Paragraph; actions: { index: number; label: string }[]; sliders: Slider[]; done: boolean; note: string } | null;
  /** The English label of the button that leads on. */
  next: string;
}

export interface Requirement {
  /** Inline Markdown. */
  text: string;
  met: boolean;
  why: string;
  /** Whether the run has a moment at which it fails. */
  fails: boolean;
}

/** A setting that the reader of a challenge or a figure may change. */
export interface Setting {
  name: string;
  label: string;
  choices: [value: string, label: string][];
  chosen: number;
  slider: boolean;
}

/** Its texts are inline Markdown. */
export interface Challenge {
  title: string;
  about: string[];
  requirements: Requirement[];
  controls: Setting[];
  verdict: Paragraph | null;
  done: boolean;
}

/** A key or a node that the reader may move. */
export interface Position {
  index: number;
  name: string;
  label: string;
  value: number;
  max: number;
  node: boolean;
  /** Centre and radius in pixels; null if the view has no ring to drag it on. */
  disc: [number, number, number] | null;
  /** The left, top, width and height of each word in the picture at which it can also be taken. */
  words: [number, number, number, number][];
}

/** The controls of `tune` and `cases`. */
export interface Tuned {
  /** The labels of the author's cases, and the index of the chosen one. */
  cases: string[];
  case: number | null;
  settings: Setting[];
  positions: Position[];
  /** Whether the reader selects the nodes that crash. */
  down: boolean;
  /** Whether a choice differs from those with which the figure opens. */
  differs: boolean;
}

/** What a pointer or a key does to a grip. Points are in the pixels of the picture. */
export interface Hand {
  grab(x: number, y: number): void;
  dragTo(x: number, y: number): void;
  letGo(isReleased: boolean): void;
  /** Moves a grip to a point, if that is on the ring. */
  moveTo(index: number, x: number, y: number): void;
  /** Returns whether that key moves a grip. */
  nudge(index: number, key: string): boolean;
}

/** What a scenario's `lang`, `[words]` and `[colours]` mean for the controls. */
export interface Look {
  lang: string;
  /** The replaced labels, by their English text. */
  words: Record<string, string>;
  /** CSS variables; none unless the author has chosen the ground or the ink. */
  colours: [name: string, colour: string][];
  transparent: boolean;
  /** Inline Markdown. */
  title: string;
}

/** Make the element of a text, in which a browser does not translate the keys, values and names of the run. */
export interface Texts {
  markdown: (text: string) => HTMLElement;
  plain: (text: string) => HTMLElement;
}

export interface Controls {
  sliders: Slider[];
  rule: string;
  key: string;
  lesson: Lesson | null;
  challenge: Challenge | null;
}

/** What a reader can do: see web/src/cluster/controls.rs. */
export type Gesture =
  | ["put", key: string, value: string]
  | ["get" | "delete" | "node" | "button", name: string]
  | ["action" | "watch" | "case", index: string]
  | ["slider" | "drag" | "tune", name: string, value: string]
  | ["place", index: string, position: string]
  | ["answer", choice: string]
  | ["reset" | "next" | "back" | "solve" | "impossible" | "solution" | "forward" | "backward"];

type Call = (...given: unknown[]) => unknown;
export type Moving = "play" | "pause" | "step" | "back";
export type Changing = "put" | "get" | "delete" | "apply" | "set";
export type Reading = "config" | "state" | "ops" | "claims" | "exportTrace" | "exportSvg" | "link";
export type Method = Moving | Changing | Reading | "seek" | "choose";

/** The class of web/src/cluster/api.rs. */
export interface Cluster extends Record<Moving | Changing | Reading, Call> {
  state: () => State;
  link: () => string;
  headFor(when: unknown): void;
  beginAt(when: string): void;
  headOn(): boolean;
  lookAhead(): boolean;
  isSearching(): boolean;
  searchOn(): boolean;
  incomplete(): string | undefined;
  checkAhead(): boolean;
  simulateForFigure(): boolean;
  goToFigure(view?: string): void;
  goToMarker(number: number): void;
  present(name: string, value: string | boolean): void;
  teach(): void;
  beginChallenge(): void;
  beginComparison(versus: string): void;
  compareOn(): boolean;
  tune(list: string): void;
  cases(cases: string): void;
  choose(choices: unknown): boolean;
  choices(): object;
  hasOwnChoices(): boolean;
  takeWarning(): string | undefined;
  tuned(width: number, height: number, view?: string): Tuned | null;
  grab(x: number, y: number, width: number, height: number, view?: string): void;
  dragTo(x: number, y: number): boolean;
  letGo(isReleased: boolean): boolean;
  nudge(index: number, key: string, width: number, height: number, view?: string): boolean | undefined;
  moveTo(index: number, x: number, y: number, width: number, height: number, view?: string): boolean | undefined;
  chooseHeight(width: number, height: number, widest: number, view?: string): number | undefined;
  giveHeight(): void;
  isSmall(): boolean;
  keepSize(width: number, height: number, view?: string): void;
  longestCaption(view?: string): [lead: string, rest: string];
  lacks(width: number, height: number, view?: string): string[];
  reduceMotion(reduces: boolean): void;
  setLoop(loops: boolean): void;
  frame(ms: number): void;
  watch(view?: string): void;
  notches(): Float64Array;
  momentOfNotch(notch: number): string;
  picture(width: number, height: number, view: string | undefined, palette: string | undefined, dark: boolean): string;
  buttons(width: number, height: number, view: string | undefined, withoutNodes: boolean): string;
  nodes(width: number, height: number, view?: string): NodeButton[];
  words(view?: string): {
    lead: string;
    rest: string;
    spans: [Span[], Span[]];
    setting: string;
    skipping: boolean;
    own: boolean;
    /** For screen readers, the reader's own request whose outcome the caption tells. */
    request?: string | null;
  };
  look(): Look;
  /** The keys, values and names of the run, one in each line. */
  names(): string;
  styled(markdown: string): Span[];
  controls(): Controls;
  perform(gesture: Gesture, still: boolean): boolean;
  markers(): Mark[];
  violations(): Mark[];
  free(): void;
}

/** What a display asks about the moment that it shows. A cluster can answer, and so can a still. */
export type Moment = Pick<
  Cluster,
  | "state" | "link" | "look" | "names" | "words" | "controls" | "longestCaption" | "styled"
  | "picture" | "buttons" | "nodes" | "tuned" | "giveHeight" | "chooseHeight" | "keepSize" | "isSmall"
>;

/** In pixels. */
export type Size = [width: number, height: number];

/** A size at which a still is laid out. */
export interface Board {
  /** The arguments of `chooseHeight`. */
  usual: [width: number, height: number, widest: number];
  /** False for a given height. */
  mayGrow: boolean;
  hasGrown: boolean;
  size: Size;
}

/** A file of `stills/`. Only the release that has written it reads it. */
export interface Still {
  /** From narrow to wide. */
  boards: (Board & { picture: string; buttons: string; nodes: NodeButton[]; tuned: Tuned | null })[];
  state: State;
  notches: number[];
  link: string;
  look: Look;
  names: string;
  words: ReturnType<Cluster["words"]>;
  controls: Controls;
  longestCaption: Paragraph;
  /** The title and the author's caption. */
  styled: [markdown: string, spans: Span[]][];
}

/** A player, or the options of a fence. */
export type Attributed = Pick<Element, "getAttribute">;

/** The glue of the wasm, initialised. */
export interface Code {
  Cluster: { open(text: string, seed?: string): Cluster; fileText(bytes: Uint8Array): string };
}

/** The scenario: the name of a built-in one, the URL of a link or a file, or a text. */
export interface Given {
  name?: string;
  source?: string;
  text?: string;
}

export type Parts = ReturnType<typeof import("./shell.js").build>;
export type TuningParts = Parts["tuning"];

/** The element, as its live run sees it. An element of an earlier release lacks what is optional. */
export interface Host {
  element: HTMLElement;
  parts: Omit<Parts, "panels" | "progress" | "retry" | "title" | "tuning"> & Partial<Pick<Parts, "panels" | "title" | "tuning">>;
  given: Given;
  /** The URL of the hosted page. */
  site?: string;
  /** Aborts when the run is to end. */
  signal: AbortSignal;
  /** An element of an earlier release ignores `spans`, which are the same words with their styles. */
  say(lead: string, rest: string, spans?: [Span[], Span[]]): void;
  place(position: number, events: number, at: number, notches: Iterable<number>): void;
  tell(name: string, detail: object): void;
  fail(error: unknown): void;
  /** In a frame, tells the parent the height that the story needs. `more` measures what that adds to the usual one. */
  askForHeight?(more: () => number): void;
  /** Removes what the last run has left on display. The new run calls it just before it draws. */
  makeWay?(): void;
  /** Whether the story may decide the height, unless a style sheet gives it. The element of an earlier release lacks this. */
  mayGrow?(): boolean;
  /** The boards of its still, for as long as the picture is to keep to them. */
  boards?(): Board[] | undefined;
  /** Reports how much of the wasm has arrived, from 0 to 1. */
  progress?(share: number): void;
}

export interface Live extends Record<Method, Call> {
  scrub(notch: number): unknown;
  toggle(): void;
  isAuthored(): boolean;
  perform(gesture: Gesture): void;
  dress(): void;
  /** Ends the run. If the host has `makeWay`, its picture and its controls stay until `clear`. */
  close(): void;
  clear(): void;
}

/** `text` is its inline scenario. */
export type PlayerElement = HTMLElement & { text: string | undefined };

/** What a player shows. `run` is its live run, from when that is asked for. `boards` are those of its still, which the live run keeps. */
export type Phase = { run?: Promise<Live> } & (
  // The fallback text or a ready-made figure, which need no closing.
  | { is: "plain"; boards?: Board[] }
  // The still from the site's build.
  | { is: "still"; boards?: Board[]; shown: import("./display.js").Display }
  | { is: "live"; boards?: Board[]; shown: Live }
  // A closed run or still, until the next one is drawn.
  | { is: "outgoing"; boards?: undefined; shown: Pick<Live, "clear"> }
);

export interface Options {
  /** The URL of a hosted page, which has the ready-made figures. */
  site?: string;
  /** `false` leaves the document's code blocks alone. */
  fences?: boolean;
  start(host: Host): Promise<Live>;
  /** Loads the still that the site's build has drawn for a player, if there is one. */
  still?(element: Attributed, given: Given): Promise<LoadedStill | undefined>;
}

export interface LoadedStill {
  boards: Board[];
  show(host: Host, perform: (gesture: Gesture) => void): import("./display.js").Display;
}
