// The entry point of ./weir test: select, build, run, summarize.
/** @import { Job } from './jobs.mjs' */
/** @import { Options } from './options.mjs' */
/** @import { Suite } from './project.mjs' */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { runJob, schedule } from './jobs.mjs';
import { readLogs } from './log.mjs';
import {
  build,
  classesJob,
  deleteFailsafeSummaries,
  linkArtifacts,
  lintJob,
  namedTestsJob,
  selectModules,
} from './maven.mjs';
import { ExitError, parseOptions, USAGE } from './options.mjs';
import { installPrerequisites, standardPath, USER_CACHE } from './prerequisites.mjs';
import { execute } from './process.mjs';
import { findSuites, ROOT, RUNNER, readList, WEB_APP } from './project.mjs';
import { groupIntoJobs, isInTier, selectShard } from './selection.mjs';
import { classTimes, describeMissing, succeeded, summarize } from './summary.mjs';
import { expectedSeconds, parseTimes, TIMES_FILE, updateTimes } from './times.mjs';

const RESULTS = join(ROOT, 'target/tests/results');
const IS_CI = process.env.CI === 'true';

/** Returns the exit status. @param {Options} options */
async function main(options) {
  const { flags, tier } = options;
  if (flags.has('help')) {
    console.log(USAGE);
    return 0;
  }
  const printsSummary = !process.env.WEIR_TEST_NO_SUMMARY;
  delete process.env.WEIR_TEST_NO_SUMMARY;
  selectCluster(options);
  cachePythonBytecode();
  const modules = await selectModules(options);
  const groups = groupIntoJobs(selectSuites(modules, options), options.tier);
  if (flags.has('list')) {
    for (const { seconds, module, name } of groups.flat()) console.log(`${seconds}\t${module}\t${name}`);
    return 0;
  }

  if (!flags.has('append')) rmSync(RESULTS, { recursive: true, force: true });
  mkdirSync(RESULTS, { recursive: true });
  const missing = providePrograms(options);
  // The linters need only the sources, so they use the CPU time that the other steps leave idle.
  const linted = flags.has('no-build') ? undefined : runJob(lintJob(modules, options), RESULTS);
  // Install the test tools first, so that the build and the parallel jobs do not replace the packages.
  const needsNpm = modules.some((module) => /^(web|server|codestyle|e2e\/.*)$/.test(module));
  if (needsNpm && (await execute(['web/ui/build.sh', 'install'])) !== 0) return 4;
  if (!flags.has('no-build')) await build(modules, options);
  const built = process.uptime();
  console.log(
    `weir test: running the ${options.names.length > 0 ? 'named' : tier} tests; logs: ${relative(ROOT, RESULTS)}`,
  );
  linkArtifacts();
  deleteFailsafeSummaries();

  const jobs =
    options.names.length > 0
      ? [namedTestsJob(modules, options)]
      : groups.map((suites) =>
          suites[0].kind === 'script' ? scriptJob(suites[0]) : classesJob(suites, options),
        );
  await schedule(jobs, (job) => runJob(job, RESULTS));
  await linted;

  const entries = readLogs(RESULTS);
  writeFileSync(join(RESULTS, '../times.txt'), `${classTimes(entries).join('\n')}\n`);
  if (flags.has('record-times')) {
    writeFileSync(
      join(ROOT, TIMES_FILE),
      updateTimes(findSuites(), parseTimes(readList(TIMES_FILE)), entries),
    );
  }
  const hint = tier === 'all' ? '' : '; ./weir test --all runs all tiers';
  const [preparing, testing] = [built, process.uptime() - built].map((seconds) => (seconds / 60).toFixed(1));
  console.log(`\nweir test: ${preparing} min to prepare and build, ${testing} min for the tests${hint}`);
  // The nodes of another cluster cannot do all that those of the test cluster can.
  const allowsSkips = !IS_CI || flags.has('kind') || options.kubeconfig !== undefined;
  if (!allowsSkips && entries.some(({ kind }) => kind === 'skipped')) {
    console.log('weir test: with CI=true, a skipped test fails the run');
  }
  if (printsSummary) console.log(summarize(entries, missing));
  return succeeded(entries, allowsSkips) ? 0 : 1;
}

/** Gives the tests the programs of their tier, and returns those that are missing. @param {Options} options */
function providePrograms({ tier, names }) {
  // An integration test that is selected by name can belong to the extended tier.
  if (tier === 'standard' && !names.some((name) => name.startsWith('-Dit.test='))) {
    process.env.PATH = standardPath(join(ROOT, 'target/tests/path'));
    return [];
  }
  const missing = installPrerequisites(tier === 'standard' ? 'extended' : tier);
  if (IS_CI && missing.length > 0) {
    throw new ExitError(3, `with CI=true, a missing program fails the run.\n${describeMissing(missing)}`);
  }
  return missing;
}

/** Many container images disable Python's bytecode cache, so that each client would compile its packages again. */
function cachePythonBytecode() {
  delete process.env.PYTHONDONTWRITEBYTECODE;
  process.env.PYTHONPYCACHEPREFIX = join(USER_CACHE, 'pycache');
}

/** @param {Options} options */
function selectCluster({ flags, kubeconfig }) {
  if (flags.has('kind')) process.env.WEIR_TEST_KIND = '1';
  if (kubeconfig === undefined) return;
  if (!existsSync(kubeconfig)) throw new ExitError(2, '--kubeconfig needs an existing kubeconfig file');
  process.env.WEIR_TEST_KUBECONFIG = resolve(kubeconfig);
}

/** @param {string[]} modules @param {Options} options */
function selectSuites(modules, { tier, shard, maven }) {
  const extended = readList('.ci/extended.txt');
  const times = parseTimes(readList(TIMES_FILE));
  const skipsWebApp = maven.some((arg) => /^-Dskip(Ui)?Tests(=true)?$/.test(arg));
  const suites = findSuites()
    .filter((suite) => modules.includes(suite.module) && isInTier(suite, tier, extended))
    .filter((suite) => !(skipsWebApp && suite === WEB_APP))
    .map((suite) => ({ ...suite, seconds: expectedSeconds(suite, tier, times) }));
  return selectShard(suites, shard);
}

/** @param {Suite} suite @returns {Job} */
function scriptJob({ name }) {
  const runner = join(ROOT, '.ci/runner');
  /** @type {Job['command']} */
  const command = (directory) =>
    name === WEB_APP.name
      ? [
          'env',
          `WEIR_TEST_LOG=${directory}/vitest.tsv`,
          'web/ui/build.sh',
          'test',
          '--reporter=default',
          `--reporter=${runner}/vitest-reporter.mjs`,
        ]
      : [
          ...(name === RUNNER.name ? ['.ci/check'] : ['node', '--test']),
          '--test-reporter=spec',
          '--test-reporter-destination=stdout',
          `--test-reporter=${runner}/node-reporter.mjs`,
          `--test-reporter-destination=${directory}/node.tsv`,
          ...(name === RUNNER.name ? [] : [name]),
        ];
  return { name, slots: 1, command, modules: [] };
}

// The default handlers would skip the exit listeners, which end the child processes.
process.on('SIGINT', () => process.exit(130)).on('SIGTERM', () => process.exit(143));
try {
  process.exitCode = await main(parseOptions(process.argv.slice(2)));
} catch (error) {
  console.error('weir test:', error instanceof ExitError ? error.message : error);
  process.exitCode = error instanceof ExitError ? error.status : 4;
}
