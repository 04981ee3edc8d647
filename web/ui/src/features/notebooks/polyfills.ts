// Polyfills of the browser APIs that Yjs needs, backed by functions that the Java server provides.

declare global {
  /** Returns a random 32-bit integer. */
  var weirRandom: () => number;
  /** Decodes UTF-8; throws if the bytes are invalid. */
  var weirDecode: (buffer: ArrayBufferLike, from: number, length: number) => string;
  /** Encodes a string as UTF-8. */
  var weirEncode: (text: string) => ArrayBuffer;
}

globalThis.crypto ??= {
  getRandomValues: (array: Uint32Array) => array.map((_, i) => (array[i] = globalThis.weirRandom())),
} as unknown as Crypto;

// Delegate to Java: a character-by-character fallback in JavaScript would dominate the run time.
globalThis.TextDecoder ??= class {
  decode = ({ buffer, byteOffset, byteLength }: Uint8Array) =>
    globalThis.weirDecode(buffer, byteOffset, byteLength);
} as unknown as typeof TextDecoder;

globalThis.TextEncoder ??= class {
  encode = (text: string) => new Uint8Array(globalThis.weirEncode(text));
  encodeInto = (text: string, into: Uint8Array) => {
    const bytes = this.encode(text);
    into.set(bytes);
    return { read: text.length, written: bytes.length };
  };
} as unknown as typeof TextEncoder;

export {};
