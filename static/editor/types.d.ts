// What the parts of the editor know of each other, and of the page.

import type { FigureCode } from "../embed/ending.js";
import type { Cluster, Code } from "../embed/types.js";

/** What static/boot.js has loaded. */
export interface Page {
  glue: string;
  module: WebAssembly.Module;
  code: Code & FigureCode & { schema(): string; views(): string };
}

/** Offsets in UTF-16 units. */
export interface Range {
  from: number;
  to: number;
}

/** The text: a plain text area, or CodeMirror. */
export interface Field {
  text(): string;
  /** Causes no event. */
  replace(text: string): void;
  mark(range: Range | undefined): void;
  select(range: Range): void;
  close(): void;
}

export interface FieldEvents {
  typed(): void;
  moved(offset: number): void;
}

export interface Suggestion {
  label: string;
  detail?: string;
  apply?: string;
}

export type Suggest = (text: string, offset: number, asked: boolean) => { from: number; options: Suggestion[] } | null;

/** The part of JSON Schema that `ringside schema` uses. */
export interface Schema {
  type?: string | string[];
  description?: string;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  anyOf?: Schema[];
  enum?: string[];
  const?: boolean;
  examples?: unknown[];
}

/** A fence to try out. */
export interface Trial {
  text: string;
  /** A moment in place of the text's own. */
  at?: string;
  /** The step whose moment to show instead, counted from 0 as the text has them. */
  step?: number;
  /** The size and the theme of a still. */
  room: [width: number, height: number, dark: boolean];
}

export interface Still {
  svg: string;
  lead: string;
  rest: string;
}

export interface Remarks {
  advice?: string;
  /** The warning for an `at` in the text that the story does not reach. */
  adviceOnAt?: string;
}

export type Outcome =
  | { mistake: string }
  | (Remarks & {
      /** The moment on display, unless it is the text's own. */
      at?: string;
      /** The name of the view that it shows first. */
      view: string;
      /** Its picture, if a player would keep the page busy for too long. */
      still?: Still;
    });

export type Format = "svg" | "png" | "gif" | "html" | "toml";

/** What the author can export. */
export interface Offer {
  /** The text as it is, which is the scenario file. */
  typed: string;
  /** The fence of each other format. Rejects if the text has a mistake. */
  fences: Promise<Record<Exclude<Format, "toml">, string>>;
  /** The theme where the fence names none. */
  dark: boolean;
}

/** A file that the author has seen and wants. */
export interface Order {
  format: Format;
  fence: string;
  dark: boolean;
  size?: string;
  /** Its size and duration, in words. */
  facts?: string;
}

export interface EditorCluster extends Cluster {
  stepMoment(text: string, step: number): string | undefined;
  ops(): { id: string; kind: string; via: string; error?: string | null }[];
  challengeAdvice(): string | undefined;
  isLarge(): boolean;
  viewName(asked: string | undefined): string;
}
