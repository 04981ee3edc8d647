// Runs test files in one process, so that they share one Chromium: node e2e/all.mjs FILE…
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

for (const file of process.argv.slice(2)) await import(pathToFileURL(resolve(file)));
