// Formats the results of a run: a line for each module, the output of failures, and the summary.
/** @import { Entry } from './log.mjs' */
/** @import { Program } from './prerequisites.mjs' */
import { installCommands } from './prerequisites.mjs';
import { totalSeconds } from './selection.mjs';

const SLOWEST = 5;
const MESSAGE_LENGTH_MAX = 600;
const EXCERPT_LINES_MAX = 150;
const FRAMEWORK_FRAME = /^\tat (org\.junit\.|org\.apache\.maven\.|io\.quarkus\.test\.)/;

/** @param {Entry[]} entries @param {Entry['kind']} kind */
export const ofKind = (entries, kind) => entries.filter((entry) => entry.kind === kind);

/** Returns one line for each class, slowest first. @param {Entry[]} entries */
export const classTimes = (entries) =>
  ofKind(entries, 'suite')
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ suite, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${suite}`);

/** @param {Entry[]} entries @param {boolean} allowsSkips */
export const succeeded = (entries, allowsSkips) =>
  entries.some(({ kind }) => kind === 'passed') &&
  entries.every(({ kind }) => kind !== 'failed' && (allowsSkips || kind !== 'skipped'));

/** Returns the line of a module or script that has finished. @param {string} name @param {Entry[]} entries */
export function resultLine(name, entries, seconds = totalSeconds(ofKind(entries, 'suite'))) {
  const counts = /** @type {const} */ (['passed', 'failed', 'skipped'])
    .filter((kind) => ofKind(entries, kind).length > 0)
    .map((kind) => `${ofKind(entries, kind).length} ${kind}`);
  const verdict = ofKind(entries, 'failed').length > 0 ? 'FAIL' : 'ok';
  const time = `${Math.round(seconds)} s`;
  return `${verdict.padEnd(5)}${name.padEnd(24)}${time.padStart(7)}  ${counts.join(', ')}`.trimEnd();
}

/** Returns the index of the line at which a class starts, or -1. @param {string[]} lines @param {string} suite */
export const findStart = (lines, suite) =>
  lines.findIndex((line) => line.endsWith(`Running dev.weir.${suite}`));

/**
 * Returns the end of the output that a class printed, or else of all the output.
 * @param {string[]} lines Maven's output. @param {string} suite
 */
export function excerpt(lines, suite) {
  const start = findStart(lines, suite);
  const result = lines.findIndex((line) => line.endsWith(` -- in dev.weir.${suite}`));
  // The stack traces follow the class's result.
  const next = lines.findIndex((line, i) => result >= 0 && i > result && line.startsWith('[INFO] '));
  return lines
    .slice(Math.max(start, 0), next < 0 ? undefined : next)
    .filter((line) => !FRAMEWORK_FRAME.test(line))
    .slice(-EXCERPT_LINES_MAX);
}

/** @param {Entry[]} entries @param {Program[]} missing */
export function summarize(entries, missing) {
  const [passed, failed, skipped] = /** @type {const} */ (['passed', 'failed', 'skipped']).map((kind) =>
    ofKind(entries, kind),
  );
  return [
    section('Slowest classes (all are in target/tests/times.txt)', classTimes(entries).slice(0, SLOWEST)),
    section(
      'FAILED',
      failed.map((entry) => `${`${entry.suite} ${entry.test}`.trim()}: ${reason(entry)}`).sort(),
    ),
    section('SKIPPED', describeSkipped(skipped)),
    describeMissing(missing),
    `\n${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`,
  ].join('');
}

/** Names the missing programs and the commands that install them. @param {Program[]} missing */
export const describeMissing = (missing) =>
  section(
    'Missing programs',
    missing.map(({ command, purpose }) => `${command}, for ${purpose}`),
  ) + section('Install them with', installCommands(missing));

/** Returns one line for each class and reason. @param {Entry[]} skipped */
const describeSkipped = (skipped) =>
  [...Map.groupBy(skipped, (entry) => `${entry.suite}: ${reason(entry)}`).values()]
    .map(([first, ...others]) => {
      const tests = others.length === 0 ? first.test : `(${others.length + 1} tests)`;
      return `${first.suite} ${tests}: ${reason(first)}`;
    })
    .sort();

/** @param {Entry} entry */
const reason = ({ message }) =>
  message.replace(/^(Assumption failed: )?(NOT TESTED: )?/, '').slice(0, MESSAGE_LENGTH_MAX) ||
  'no reason given';

/** @param {string} title @param {string[]} lines */
function section(title, lines) {
  return lines.length === 0 ? '' : `\n${title}\n${lines.map((line) => `  ${line}\n`).join('')}`;
}
