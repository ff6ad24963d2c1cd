// The module that wasm-bindgen generates for the page, as far as this package uses it. pack.js adds it as glue.js.

import type { Code } from "./embed/types.js";
import type { Scenario, WasmSource } from "./types/index.js";

export default function instantiate(options?: { module_or_path?: WasmSource }): Promise<unknown>;

export function wasmUrl(): URL;

/** See web/src/cluster/api.rs. */
export const Cluster: Code["Cluster"] & (new (scenario?: Scenario | string) => object);

/** See web/src/package.rs. */
export function decode(bytes: Uint8Array): string;

export class ScenarioFile {
  constructor(bytes: Uint8Array);
  static isLink(text: string): boolean;
  incomplete(): string | undefined;
  challengeMistake(): string | undefined;
  failedExpectation(cases?: string): string | undefined;
  free(): void;
}

export class Figure {
  constructor(bytes: Uint8Array);
  set(name: string, value: string): void;
  svg(): string;
  warnings(): string[];
  pastTheEnd(): string | undefined;
  free(): void;
  words(): string;
  title(): string;
  lang(): string;
}
