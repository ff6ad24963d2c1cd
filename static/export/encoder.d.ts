// The module that wasm-bindgen generates from gif/src/main.rs. The build adds it as encoder.js.

export default function instantiate(options: { module_or_path: URL }): Promise<unknown>;

export class Encoder {
  constructor(width: number, height: number);
  add(rgba: Uint8Array, milliseconds: number): void;
  finish(): Uint8Array<ArrayBuffer>;
}
