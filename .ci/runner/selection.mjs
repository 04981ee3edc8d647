// Assigns suites to tiers, shards and jobs. Pure and deterministic, so that all machines compute the same shards.
/** @import { Shard, Tier } from './options.mjs' */
/** @import { Suite } from './project.mjs' */

/** @typedef {Suite & {seconds: number}} TimedSuite */

/** Tests often wait for servers, so two cores need three jobs to stay busy. */
export const SLOTS = 3;

/** Shorter modules share a Maven process, whose start costs several seconds. */
const BATCH_SECONDS_MAX = 150;

/** Whether a pattern matches the class's simple or qualified name. @param {string} pattern @param {Suite} suite */
export const matches = (pattern, suite) => `.${suite.name}`.endsWith(`.${pattern}`);

/** Whether an entry of extended.txt names a suite, or the module of an integration test. @param {string} entry @param {Suite} suite */
export const isListed = (entry, suite) =>
  matches(entry, suite) || (suite.kind === 'IT' && entry === suite.module);

/**
 * Whether a suite has tests in a tier.
 * @param {Suite} suite @param {Tier} tier @param {string[]} extended The entries of extended.txt.
 */
export function isInTier(suite, tier, extended) {
  const isExtended = suite.kind === 'E2E' || extended.some((entry) => isListed(entry, suite));
  return {
    standard: suite.long !== 'all' && !isExtended,
    extended: suite.long !== 'all' && isExtended,
    long: suite.long !== 'none',
    all: true,
  }[tier];
}

/** Whether a suite has long steps that need its short steps. @param {Suite} suite */
export const needsShortSteps = (suite) => suite.ordered && suite.long === 'some';

/** Returns Maven's options that select a tier's methods in a job. @param {Tier} tier @param {Suite[]} job */
export function tagOptions(tier, job) {
  if (tier === 'standard' || tier === 'extended') return ['-DexcludedGroups=long'];
  return tier === 'all' || job.some(needsShortSteps)
    ? ['-DexcludedGroups=']
    : ['-DexcludedGroups=', '-Dgroups=long'];
}

/** @param {{seconds: number}[]} items */
export const totalSeconds = (items) => items.reduce((sum, { seconds }) => sum + seconds, 0);

/**
 * Returns the scheduler slots that a job occupies. On a busy host, pods miss their probes, and Trino fails the
 * queries of a worker that does not respond for 20 s. The long pod tests saturate two cores, so they run alone.
 * @param {Suite[]} job @param {Tier} tier
 */
export function slots(job, tier) {
  const runsLong = tier === 'long' || tier === 'all';
  if (runsLong && job.some(({ kind, long }) => kind === 'E2E' && long !== 'none')) return SLOTS;
  return job.some((suite) => suite.kind === 'E2E' || matches('TrinoProcessesIT', suite)) ? 2 : 1;
}

/**
 * Returns one shard, by longest-processing-time-first scheduling. Pod tests are distributed first, because
 * those of one shard cannot run in parallel.
 * @param {TimedSuite[]} suites @param {Shard} shard
 */
export function selectShard(suites, { index, count }) {
  /** @type {TimedSuite[][]} */
  const shards = Array.from({ length: count }, () => []);
  /** @param {Suite} suite */
  const pods = ({ kind }) => Number(kind === 'E2E');
  for (const suite of suites.toSorted((a, b) => pods(b) - pods(a) || b.seconds - a.seconds)) {
    shards.reduce((least, shard) => (totalSeconds(shard) < totalSeconds(least) ? shard : least)).push(suite);
  }
  return shards[index - 1];
}

/**
 * Groups suites into jobs, longest first. A module is never split, because its classes share servers.
 * @param {TimedSuite[]} suites @param {Tier} tier
 */
export function groupIntoJobs(suites, tier) {
  const scripts = suites.filter(({ kind }) => kind === 'script');
  const classes = suites.filter(({ kind }) => kind !== 'script');
  /** @type {TimedSuite[][]} */
  const jobs = [];
  for (const module of new Set(classes.map((suite) => suite.module))) {
    const added = classes.filter((suite) => suite.module === module);
    const batch = jobs.find((job) => totalSeconds([...job, ...added]) <= BATCH_SECONDS_MAX);
    if (batch) batch.push(...added);
    else jobs.push(added);
  }
  return [...jobs, ...scripts.map((script) => [script])].sort(
    (a, b) => slots(b, tier) * totalSeconds(b) - slots(a, tier) * totalSeconds(a),
  );
}
