import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { runJob, schedule } from './jobs.mjs';
import { formatEntry, readLogs } from './log.mjs';
import { standardPath } from './prerequisites.mjs';
import { succeeded, summarize } from './summary.mjs';

const PASSED = formatEntry({ kind: 'passed', suite: 'dev.weir.AIT', test: 'a' });
const FINISHED = formatEntry({ kind: 'suite', suite: 'dev.weir.AIT', seconds: 3 });

const MODULE = { path: 'libs/a', artifact: 'a', suites: ['AIT'], expected: ['AIT'] };

/** Runs a job that writes a test log and then runs a shell command. @param {string} log */
async function run(log, ending = 'true', modules = [MODULE], print = (/** @type {string} */ _) => {}) {
  const results = mkdtempSync(join(tmpdir(), 'weir-runner-'));
  /** @param {string} directory */
  const command = (directory) => ['sh', '-c', `printf %s "$0" >"$1/a.tsv"; ${ending}`, log, directory];
  try {
    await runJob({ name: 'job', slots: 1, command, modules }, results, print);
    return readLogs(results);
  } finally {
    rmSync(results, { recursive: true });
  }
}

test('the summary ends with the skipped tests, the commands that install their programs, and the totals', async () => {
  const message = 'Assumption failed: NOT TESTED: no\npsql';
  const skipped = ['b', 'c'].map((name) =>
    formatEntry({ kind: 'skipped', suite: 'AIT', test: name, message }),
  );
  const entries = await run(PASSED + skipped.join('') + FINISHED);
  const missing = [{ command: 'psql', purpose: 'tests with psql', apt: 'postgresql-client' }];
  assert.match(
    summarize(entries, missing),
    /3\.0 s +AIT.*AIT \(2 tests\): no psql.*sudo apt-get install postgresql-client\n\n1 passed, 0 failed, 2 skipped$/s,
  );
  assert.deepEqual([succeeded(entries, true), succeeded(entries, false)], [true, false]);
});

test('a module prints one line, and only a failed class its output', async () => {
  const maven = [
    '[INFO] --< dev.weir:a >--',
    '[INFO] Running dev.weir.AIT',
    'output of A',
    '[INFO] --< dev.weir:b >--',
    '[INFO] Running dev.weir.BIT',
    'output of B',
    '[ERROR] Tests run: 1 <<< FAILURE! -- in dev.weir.BIT',
    'stack trace',
    '[INFO] Running dev.weir.CIT',
  ];
  const failed = formatEntry({ kind: 'failed', suite: 'dev.weir.BIT' });
  const modules = [MODULE, { path: 'libs/b', artifact: 'b', suites: ['BIT'], expected: [] }];
  /** @type {string[]} */
  const printed = [];
  await run(PASSED + FINISHED + failed, `echo '${maven.join('\n')}'`, modules, (text) => printed.push(text));
  assert.match(printed[0], /^ok +libs\/a +3 s {2}1 passed$/);
  assert.match(printed[1], /^FAIL libs\/b +0 s {2}1 failed$/);
  assert.deepEqual(printed.slice(2).join().split('\n').slice(1, -1), maven.slice(4, 8));
});

test('a crash prints the output of its class, and none for the classes that never started', async () => {
  const suites = ['AIT', 'BIT', 'CIT', 'DIT'];
  const modules = [{ ...MODULE, suites, expected: suites }];
  /** @type {string[]} */
  const printed = [];
  await run('', 'echo "[INFO] Running dev.weir.DIT"', modules, (text) => printed.push(text));
  assert.equal(printed.length, 2);
  assert.match(printed[1], /^--- DIT, /);
});

test('the standard tier finds no program of another tier', () => {
  const folder = mkdtempSync(join(tmpdir(), 'weir-runner-'));
  for (const name of ['psql', 'python3', 'tar']) writeFileSync(join(folder, name), '');
  try {
    assert.deepEqual(readdirSync(standardPath(join(folder, 'links'), [folder])), ['tar']);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('a failed test is counted once', async () => {
  const entries = await run(PASSED + formatEntry({ kind: 'failed', suite: 'AIT' }) + FINISHED, 'exit 1');
  assert.ok(!succeeded(entries, true));
  assert.match(summarize(entries, []), /1 passed, 1 failed, 0 skipped$/);
});

test('a job fails although its tests passed if its process fails', async () => {
  for (const ending of ['exit 1', 'kill -9 $$', 'echo "[ERROR] The forked VM terminated"']) {
    assert.ok(!succeeded(await run(PASSED + FINISHED, ending), true), ending);
  }
});

test('a class that does not finish fails', async () => {
  assert.match(summarize(await run(`${PASSED}sui`), []), /FAILED\n +AIT: .*did not finish/);
});

test('a run without tests fails', async () => {
  assert.ok(!succeeded(await run(FINISHED), true));
});

test('jobs fill the slots without exceeding them', async () => {
  let used = 0;
  /** @type {number[]} */
  const usage = [];
  await schedule(
    [2, 2, 1, 1].map((slots) => ({ slots })),
    async ({ slots }) => {
      used += slots;
      usage.push(used);
      await setImmediate();
      used -= slots;
    },
  );
  assert.deepEqual(usage, [2, 3, 3, 3]);
});
