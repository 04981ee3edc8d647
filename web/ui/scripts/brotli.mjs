import { brotliCompressSync, constants } from 'node:zlib';

/** Compresses a file of the app. Qualities 10 and 11 are many times slower. */
export const brotli = (content) =>
  brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } });
