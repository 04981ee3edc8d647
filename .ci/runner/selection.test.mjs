import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatEntry, parseLog } from './log.mjs';
import { withSubmodules } from './maven.mjs';
import { parseOptions } from './options.mjs';
import { findSuites, parseSuites, readList, WEB_APP } from './project.mjs';
import {
  groupIntoJobs,
  isInTier,
  matches,
  selectShard,
  slots,
  tagOptions,
  totalSeconds,
} from './selection.mjs';
import { expectedSeconds, parseTimes, TIMES_FILE, updateTimes } from './times.mjs';

const extended = readList('.ci/extended.txt');
const times = parseTimes(readList(TIMES_FILE));
const suites = findSuites().map((suite) => ({ ...suite, seconds: expectedSeconds(suite, 'all', times) }));

/** @param {{name: string}[]} items */
const names = (items) => items.map(({ name }) => name).sort();
/** @param {import('./options.mjs').Tier} tier */
const inTier = (tier) => suites.filter((suite) => isInTier(suite, tier, extended));
/** @param {Record<string, string>} files */
const parse = (files) =>
  parseSuites(Object.entries(files).map(([name, text]) => ({ module: 'm', file: `${name}.java`, text })));

test('CI runs each suite with short tests exactly once', () => {
  assert.deepEqual(
    names([...inTier('standard'), ...inTier('extended')]),
    names(suites.filter(({ long }) => long !== 'all')),
  );
});

test('the standard tier has the archive and the web app, and the extended tier pods, Trino and Kafka', () => {
  for (const name of ['ArchiveAcceptanceIT', WEB_APP.name]) {
    assert.ok(
      inTier('standard').some((suite) => matches(name, suite)),
      name,
    );
  }
  for (const name of ['PodAcceptanceE2E', 'TrinoAuthorizationIT', 'KafkaSourceIT']) {
    assert.ok(
      inTier('extended').some((suite) => matches(name, suite)),
      name,
    );
  }
});

test('each entry of extended.txt names a module, one integration test or one script', () => {
  for (const entry of extended.filter((entry) => !suites.some(({ module }) => module === entry))) {
    assert.match(
      String(suites.filter((suite) => matches(entry, suite)).map(({ kind }) => kind)),
      /^(IT|script)$/,
      entry,
    );
  }
});

test('the jobs of all shards run each suite exactly once', () => {
  for (const count of [1, 2, 5, 8, 40]) {
    const shards = Array.from({ length: count }, (_, i) => selectShard(suites, { index: i + 1, count }));
    assert.deepEqual(names(shards.flatMap((shard) => groupIntoJobs(shard, 'all')).flat()), names(suites));
  }
});

test('shards are balanced by time', () => {
  const seconds = [1, 2, 3, 4].map((index) => totalSeconds(selectShard(suites, { index, count: 4 })));
  assert.ok(Math.max(...seconds) < 1.05 * Math.min(...seconds), String(seconds));
});

test('short modules share a job, and the longest job is first', () => {
  const [suite] = parse({ AIT: 'class AIT {}' });
  const jobs = groupIntoJobs(
    Object.entries({ a: 5, b: 900, c: 5 }).map(([module, seconds]) => ({ ...suite, module, seconds })),
    'standard',
  );
  assert.deepEqual(
    jobs.map((job) => job.map(({ module }) => module).join()),
    ['b', 'a,c'],
  );
});

test('tags and order are inherited, and long steps run with the steps before them', () => {
  const [steps, whole, plain, ...others] = parse({
    BaseTest: '@TestMethodOrder(X)\nabstract class BaseTest {\n  @Tag("long")\n}',
    StepsIT: 'class StepsIT extends BaseTest {}',
    WholeIT: '@Tag("long")\nclass WholeIT {}',
    PlainTest: 'final class PlainTest {}',
    TestingServer: 'class TestingServer {}',
  });
  assert.deepEqual([steps.long, whole.long, plain.long, others], ['some', 'all', 'none', []]);
  assert.deepEqual(tagOptions('long', [steps]), ['-DexcludedGroups=']);
  assert.deepEqual(tagOptions('long', [whole]), ['-DexcludedGroups=', '-Dgroups=long']);
});

test('a test class with a name that no tier selects is an error', () => {
  assert.throws(() => parse({ Checks: 'class Checks {\n  @Test\n}' }), /would never run/);
});

test('recording updates only the times of tests that passed', () => {
  const classes = parse({ AIT: 'class AIT {}', BIT: 'class BIT {}', CIT: 'class CIT {}' });
  const log = [
    formatEntry({ kind: 'passed', suite: 'AIT', seconds: 1 }),
    formatEntry({ kind: 'passed', suite: 'AIT', seconds: 20, long: true }),
    formatEntry({ kind: 'passed', suite: 'BIT', seconds: 1 }),
    formatEntry({ kind: 'failed', suite: 'CIT' }),
    ...names(classes).map((suite) => formatEntry({ kind: 'suite', suite, seconds: 30 })),
  ];
  const updated = updateTimes(
    classes,
    parseTimes(['BIT 7 70', 'CIT 8 80', 'DeletedIT 9 90']),
    parseLog(log.join('')),
  );
  assert.deepEqual(updated.split('\n').slice(1, -1), ['AIT 10 20', 'BIT 30 70', 'CIT 8 80']);
});

test('options are accepted in any order', () => {
  const { tier, shard, reactor, maven } = parseOptions('-pl web -o --shard=2/4 -am --all'.split(' '));
  assert.deepEqual(
    [tier, shard, reactor, maven],
    ['all', { index: 2, count: 4 }, ['-pl', 'web', '-am'], ['-o']],
  );
});

test('invalid options are rejected', () => {
  for (const line of [
    '--shard',
    '--shard 0/2',
    '--shard 3/2',
    '--shard 2',
    '--all --long',
    '-Dtest=A --shard 1/2',
  ]) {
    assert.throws(() => parseOptions(line.split(' ')), { status: 2 }, line);
  }
});

test('a module is selected or excluded with its submodules', () => {
  assert.match(withSubmodules('web,!:engine-node'), /^web,!engine-node,!engine-node\/analyzer,/);
});

test('runs the long pod tests alone, and those of CI beside one other job', () => {
  /** @param {string} name */
  const job = (name) => suites.filter((suite) => matches(name, suite));

  assert.equal(slots(job('StreamKillE2E'), 'long'), 3);
  assert.equal(slots(job('PodAcceptanceE2E'), 'all'), 3);
  assert.equal(slots(job('PodAcceptanceE2E'), 'extended'), 2);
  assert.equal(slots(job('ArchiveAcceptanceIT'), 'all'), 1);
});
