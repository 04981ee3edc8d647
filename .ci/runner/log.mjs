// The test log: one line for each test and each finished suite, with the fields of Entry separated by tabs.
// TestLogListener writes it for JUnit, and the two reporters in this directory for node:test and Vitest.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/**
 * @typedef {object} Entry
 * @property {'passed' | 'failed' | 'skipped' | 'suite'} kind
 * @property {string} suite
 * @property {string} test
 * @property {number} seconds
 * @property {boolean} long
 * @property {string} message The failure, or the reason for skipping.
 */

/** @param {Pick<Entry, 'kind' | 'suite'> & Partial<Entry>} entry */
export function formatEntry({ kind, suite, test = '', seconds = 0, long = false, message = '' }) {
  const fields = [kind, suite, test, seconds, long, message];
  return `${fields.map((field) => stripVTControlCharacters(String(field)).replace(/\s+/g, ' ')).join('\t')}\n`;
}

/** @param {string} text @returns {Entry[]} */
export function parseLog(text) {
  // The last line is incomplete if its writer was killed.
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => {
      const [kind, suite, test, seconds, long, message] = line.split('\t');
      return {
        kind: /** @type {Entry['kind']} */ (kind),
        suite: suite.replace(/^dev\.weir\./, ''),
        test,
        seconds: Number(seconds),
        long: long === 'true',
        message,
      };
    });
}

/** Reads all logs below a directory. @param {string} directory */
export const readLogs = (directory) =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.tsv'))
    .flatMap((file) => parseLog(readFileSync(join(directory, file), 'utf8')));
