/// <reference lib="es2024.string" />

// Polyfills of the browser APIs that Yjs needs and QuickJS lacks.

declare global {
  /** Returns a random 32-bit integer. The Java server defines it. */
  var weirRandom: () => number;
}

/** QuickJS limits the number of arguments of a call. */
const ARGUMENTS_MAX = 32_768;

globalThis.console ??= { log() {}, warn() {}, error() {} } as Console;

globalThis.crypto ??= {
  getRandomValues: (array: Uint32Array) => array.map((_, i) => (array[i] = globalThis.weirRandom())),
} as unknown as Crypto;

// The URI functions convert UTF-8 in native code, and reject invalid bytes. Unlike these polyfills, the
// fallbacks of Yjs accept a length beyond the end of an update, and throw on an unpaired surrogate.
globalThis.TextDecoder ??= class {
  decode(bytes: Uint8Array) {
    let binary = '';
    for (let at = 0; at < bytes.length; at += ARGUMENTS_MAX)
      binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + ARGUMENTS_MAX));
    return decodeURIComponent(escape(binary));
  }
} as unknown as typeof TextDecoder;

globalThis.TextEncoder ??= class {
  encode(text: string) {
    const binary = unescape(encodeURIComponent(text.toWellFormed()));
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
    return bytes;
  }

  encodeInto(text: string, into: Uint8Array) {
    const bytes = this.encode(text);
    into.set(bytes);
    return { read: text.length, written: bytes.length };
  }
} as unknown as typeof TextEncoder;

export {};
