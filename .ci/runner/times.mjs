// Reads and updates the recorded class times, which balance shards and order jobs.
/** @import { Entry } from './log.mjs' */
/** @import { Tier } from './options.mjs' */
/** @import { Suite } from './project.mjs' */
import { needsShortSteps, totalSeconds } from './selection.mjs';

/** @typedef {Map<string, {short: number, long: number}>} Times Seconds by suite name; 0 if unknown. */

export const TIMES_FILE = '.ci/times.txt';
const RECORDED_SECONDS_MIN = 5;
const DEFAULT_SECONDS = {
  Test: { short: 0.5, long: 30 },
  IT: { short: 2, long: 30 },
  E2E: { short: 400, long: 400 },
  script: { short: 60, long: 0 },
};

/** @param {string[]} lines @returns {Times} */
export const parseTimes = (lines) =>
  new Map(
    lines
      .map((line) => line.split(' '))
      .map(([name, short, long]) => [name, { short: Number(short), long: Number(long) }]),
  );

/** @param {Suite} suite @param {Tier} tier @param {Times} times */
export function expectedSeconds(suite, tier, times) {
  /** @param {'short' | 'long'} part */
  const seconds = (part) => times.get(suite.name)?.[part] || DEFAULT_SECONDS[suite.kind][part];
  const runsShort = suite.long !== 'all' && (tier !== 'long' || needsShortSteps(suite));
  const runsLong = suite.long !== 'none' && (tier === 'long' || tier === 'all');
  return (runsShort ? seconds('short') : 0) + (runsLong ? seconds('long') : 0);
}

/**
 * Returns the content of the times file after a run. Tests that failed or did not run retain their time.
 * @param {Suite[]} suites @param {Times} times @param {Entry[]} entries
 */
export function updateTimes(suites, times, entries) {
  const lines = suites.flatMap(({ name }) => {
    let { short, long } = times.get(name) ?? { short: 0, long: 0 };
    const own = entries.filter(({ suite }) => suite === name);
    const passed = own.filter(({ kind }) => kind === 'passed');
    if (passed.length > 0 && own.every(({ kind }) => kind !== 'failed')) {
      const total = totalSeconds(own.filter(({ kind }) => kind === 'suite'));
      const longTests = passed.filter((test) => test.long);
      if (longTests.length === passed.length) {
        long = total;
      } else {
        short = Math.max(0, total - totalSeconds(longTests));
        long = totalSeconds(longTests) || long;
      }
    }
    return short >= RECORDED_SECONDS_MIN || long > 0
      ? `${name} ${Math.ceil(short)} ${Math.ceil(long)}\n`
      : [];
  });
  return `# Class, seconds of its short tests, seconds of its long tests (0: unknown). Updated by ./weir test --record-times.\n${lines.sort().join('')}`;
}
