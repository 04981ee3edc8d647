import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { runJob, schedule } from './jobs.mjs';
import { formatEntry, readLogs } from './log.mjs';
import { succeeded, summarize } from './summary.mjs';

const PASSED = formatEntry({ kind: 'passed', suite: 'dev.weir.AIT', test: 'a' });
const FINISHED = formatEntry({ kind: 'suite', suite: 'dev.weir.AIT', seconds: 3 });

/** Runs a job that writes a test log and then runs a shell command. @param {string} log */
async function run(log, ending = 'true') {
  const results = mkdtempSync(join(tmpdir(), 'weir-runner-'));
  /** @param {string} directory */
  const command = (directory) => ['sh', '-c', `printf %s "$0" >"$1/a.tsv"; ${ending}`, log, directory];
  try {
    await runJob({ name: 'job', slots: 1, command, expected: ['AIT'] }, results, () => {});
    return readLogs(results);
  } finally {
    rmSync(results, { recursive: true });
  }
}

test('the summary has class times, every skipped test and the totals', async () => {
  const skipped = ['b', 'c'].map((name) =>
    formatEntry({
      kind: 'skipped',
      suite: 'AIT',
      test: name,
      message: 'Assumption failed: NOT TESTED: no\nroot',
    }),
  );
  const entries = await run(PASSED + skipped.join('') + FINISHED);
  assert.ok(succeeded(entries));
  assert.match(
    summarize(entries, []),
    /3\.0 s +AIT.*AIT b: no root.*AIT c: no root\n\n1 passed, 0 failed, 2 skipped$/s,
  );
});

test('a failed test is counted once', async () => {
  const entries = await run(PASSED + formatEntry({ kind: 'failed', suite: 'AIT' }) + FINISHED, 'exit 1');
  assert.ok(!succeeded(entries));
  assert.match(summarize(entries, []), /1 passed, 1 failed, 0 skipped$/);
});

test('a job fails although its tests passed if its process fails', async () => {
  for (const ending of ['exit 1', 'kill -9 $$', 'echo "[ERROR] The forked VM terminated"']) {
    assert.ok(!succeeded(await run(PASSED + FINISHED, ending)), ending);
  }
});

test('a class that does not finish fails', async () => {
  assert.match(summarize(await run(`${PASSED}sui`), []), /FAILED\n +AIT: .*did not finish/);
});

test('a run without tests fails', async () => {
  assert.ok(!succeeded(await run(FINISHED)));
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
