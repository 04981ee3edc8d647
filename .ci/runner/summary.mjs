// Formats the summary of a run.
/** @import { Entry } from './log.mjs' */

const SLOWEST = 15;
const MESSAGE_LENGTH_MAX = 600;

/** Returns one line for each class, slowest first. @param {Entry[]} entries */
export const classTimes = (entries) =>
  entries
    .filter(({ kind }) => kind === 'suite')
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ suite, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${suite}`);

/** @param {Entry[]} entries */
export const succeeded = (entries) =>
  entries.some(({ kind }) => kind === 'passed') && entries.every(({ kind }) => kind !== 'failed');

/** @param {Entry[]} entries @param {string[]} missing The missing prerequisites. */
export function summarize(entries, missing) {
  const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map((kind) =>
    entries.filter((entry) => entry.kind === kind),
  );
  return [
    section('Slowest classes (all are in target/tests/times.txt)', classTimes(entries).slice(0, SLOWEST)),
    section('Missing prerequisites', missing),
    section('SKIPPED', skipped.map(describe).sort()),
    section('FAILED', failed.map(describe).sort()),
    `\n${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`,
  ].join('');
}

/** @param {Entry} entry */
function describe({ suite, test, message }) {
  const reason = message.replace(/^(Assumption failed: )?(NOT TESTED: )?/, '').slice(0, MESSAGE_LENGTH_MAX);
  return `${`${suite} ${test}`.trim()}: ${reason || 'no reason given'}`;
}

/** @param {string} title @param {string[]} lines */
function section(title, lines) {
  return lines.length === 0 ? '' : `\n${title}\n${lines.map((line) => `  ${line}\n`).join('')}`;
}
