// Runs jobs in parallel, and logs the failures that no test could report.
/** @import { Entry } from './log.mjs' */
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatEntry, readLogs } from './log.mjs';
import { execute } from './process.mjs';
import { SLOTS } from './selection.mjs';
import { excerpt, findStart, ofKind, resultLine } from './summary.mjs';

/** One cause often fails many classes of a module. */
const EXCERPTS_MAX = 3;

/**
 * @typedef {object} Job One process that runs tests.
 * @property {string} name
 * @property {number} slots
 * @property {(directory: string) => string[]} command Returns a command that writes its test log into the directory.
 * @property {JobModule[]} modules The Maven modules that it tests, one after another; none for a script.
 *
 * @typedef {object} JobModule
 * @property {string} path
 * @property {string} artifact
 * @property {string[]} suites
 * @property {string[]} expected The suites that must finish.
 */

/**
 * Starts each job as soon as it fits, preferring the earlier ones.
 * @template {{slots: number}} T
 * @param {T[]} jobs @param {(job: T) => Promise<void>} run
 */
export async function schedule(jobs, run) {
  const waiting = new Set(jobs);
  /** @type {Map<T, Promise<T>>} */
  const running = new Map();
  let free = SLOTS;
  while (waiting.size + running.size > 0) {
    for (const job of waiting) {
      if (job.slots > free) continue;
      waiting.delete(job);
      free -= job.slots;
      running.set(
        job,
        run(job).then(() => job),
      );
    }
    const finished = await Promise.race(running.values());
    running.delete(finished);
    free += finished.slots;
  }
}

/**
 * Runs a job, whose output and test log go to a new directory in `results`. Prints a line for each of its modules,
 * and the output of the first failed classes.
 * @param {Job} job @param {string} results
 */
export async function runJob(job, results, print = console.log) {
  mkdirSync(results, { recursive: true });
  const directory = mkdtempSync(join(results, `${job.name.match(/\w+/g)?.slice(0, 4).join('-')}-`));
  const output = join(directory, 'output.log');
  const started = Date.now();
  writeFileSync(output, '');

  /** @param {string} suite @param {string} cause */
  const fail = (suite, cause) =>
    appendFileSync(
      join(directory, 'job.tsv'),
      formatEntry({ kind: 'failed', suite, message: `see ${output}: ${cause}` }),
    );
  /** @param {string} name @param {Entry[]} entries @param {number} [seconds] */
  const report = (name, entries, seconds) => {
    print(resultLine(name, entries, seconds));
    const failed = [...new Set(ofKind(entries, 'failed').map(({ suite }) => suite))];
    if (failed.length === 0) return;
    const lines = readFileSync(output, 'utf8').split('\n');
    // The classes that follow a crash never start, and have no output of their own.
    const ran = failed.filter((suite) => findStart(lines, suite) >= 0);
    for (const suite of ran.length > 0 ? ran.slice(0, EXCERPTS_MAX) : failed.slice(0, 1)) {
      print([`--- ${suite}, from ${output}`, ...excerpt(lines, suite), '---'].join('\n'));
    }
  };
  const waiting = new Set(job.modules);
  /** @param {JobModule} module */
  const finish = (module) => {
    if (!waiting.delete(module)) return;
    const finished = ofKind(readLogs(directory), 'suite').map(({ suite }) => suite);
    for (const name of module.expected.filter((name) => !finished.includes(name)))
      fail(name, 'did not finish');
    report(
      module.path,
      readLogs(directory).filter(({ suite }) => module.suites.includes(suite)),
    );
  };

  let error = '';
  /** @type {JobModule | undefined} */
  let running;
  const status = await execute(job.command(directory), (line) => {
    // Maven is told to continue after errors, so its exit status does not show them.
    if (line.startsWith('[ERROR] ')) error ||= line;
    const next = job.modules.find(({ artifact }) => line.includes(`-< dev.weir:${artifact} >-`));
    if (next && running) finish(running);
    running = next ?? running;
    appendFileSync(output, `${line}\n`);
  });
  job.modules.forEach(finish);

  const failedSilently = (status !== 0 || error !== '') && ofKind(readLogs(directory), 'failed').length === 0;
  if (failedSilently) fail(job.name, error || `exit status ${status}`);
  if (failedSilently || job.modules.length === 0) {
    report(job.name, readLogs(directory), (Date.now() - started) / 1000);
  }
}
