// Writes x.gz and x.br next to every text file in a directory, so that the server need not compress on each
// request.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, gzipSync } from 'node:zlib';
import { brotli } from './brotli.mjs';

const TEXT = /\.(js|css|html|svg|json|txt)$/;
const root = process.argv[2];

for (const name of readdirSync(root, { recursive: true })) {
  if (TEXT.test(name)) {
    const file = join(root, name);
    const content = readFileSync(file);
    writeFileSync(`${file}.gz`, gzipSync(content, { level: constants.Z_BEST_COMPRESSION }));
    writeFileSync(`${file}.br`, brotli(content));
  }
}
