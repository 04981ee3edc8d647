// Runs jobs in parallel, and logs the failures that no test could report.
import { appendFileSync, mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { formatEntry, readLogs } from './log.mjs';
import { execute } from './process.mjs';

/** Tests often wait for servers, so two cores need three jobs to stay busy. */
export const SLOTS = 3;

/**
 * @typedef {object} Job One process that runs tests.
 * @property {string} name
 * @property {number} slots
 * @property {(directory: string) => string[]} command Returns a command that writes its test log into the directory.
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

/** Runs a job, whose output and test log go to a new directory in `results`. @param {Job} job @param {string} results */
export async function runJob(job, results, print = console.log) {
  mkdirSync(results, { recursive: true });
  const directory = mkdtempSync(join(results, `${job.name.match(/\w+/g)?.slice(0, 4).join('-')}-`));
  const output = join(directory, 'output.log');
  const started = Date.now();
  print(`weir test: started ${job.name}`);
  let error = '';
  const status = await execute(job.command(directory), (line) => {
    // Maven is told to continue after errors, so its exit status does not show them.
    if (line.startsWith('[ERROR] ')) error ||= line;
    appendFileSync(output, `${line}\n`);
    print(line);
  });
  print(`weir test: finished ${job.name} in ${Math.round((Date.now() - started) / 1000)} s`);

  /** @param {string} suite @param {string} cause */
  const fail = (suite, cause) =>
    appendFileSync(
      join(directory, 'job.tsv'),
      formatEntry({ kind: 'failed', suite, message: `see ${output}: ${cause}` }),
    );
  const entries = readLogs(directory);
  if ((status !== 0 || error) && entries.every(({ kind }) => kind !== 'failed')) {
    fail(job.name, error || `exit status ${status}`);
  }
  for (const name of job.expected) {
    if (!entries.some(({ kind, suite }) => kind === 'suite' && suite === name)) fail(name, 'did not finish');
  }
}
