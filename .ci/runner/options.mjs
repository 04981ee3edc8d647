// Parses the command line of ./weir test.

export const USAGE = `Usage: ./weir test [OPTION...] [MAVEN OPTION...]

Runs the standard tier: linters, unit tests, short integration tests and a tour of the archive.
It needs only the JDK and Node.js. With CI=true, a missing program or a skipped test fails the run.

  --extended         only the second tier: the other integration tests, the browser and pods
  --long             only the tests with the tag "long"
  --all              all three tiers
  --shard K/N        part K of N disjoint parts of the selected tests
  --list             print the selected classes and their expected seconds; run nothing
  --no-build         test the previous build
  --append           include the previous run's results in the summary
  --record-times     update .ci/times.txt after the run
  --kubeconfig FILE  run the pod tests on this cluster
  --kind             run the pod tests on Kind in Docker

  -pl libs/storage   one module; -am adds the tests of its dependencies
  -rf :web           this module and the following ones
  -Dtest=NAME        only these unit tests; -Dit.test=NAME for integration tests

Exit status: 1 if a test failed or none ran, 2 for invalid options, 3 for a missing program, 4 if the build failed.`;

/** An error that ends the run with a message and an exit status. */
export class ExitError extends Error {
  /** @param {number} status @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/**
 * @typedef {'standard' | 'extended' | 'long' | 'all'} Tier
 * @typedef {{index: number, count: number}} Shard The index starts at 1.
 * @typedef {object} Options
 * @property {Tier} tier
 * @property {Shard} shard
 * @property {Set<(typeof FLAGS)[number]>} flags
 * @property {string} [kubeconfig]
 * @property {string[]} reactor Maven's options that select modules.
 * @property {string[]} names Maven's options that select tests by name.
 * @property {string[]} maven Maven's other options.
 */

const TIERS = /** @type {const} */ (['extended', 'long', 'all']);
const FLAGS = /** @type {const} */ (['help', 'list', 'no-build', 'append', 'record-times', 'kind']);

/** @param {string[]} args */
export function parseOptions(args) {
  /** @type {Options} */
  const options = {
    tier: 'standard',
    shard: { index: 1, count: 1 },
    flags: new Set(),
    reactor: [],
    names: [],
    maven: [],
  };
  const rest = args.flatMap(
    (arg) => /^(--(?:shard|kubeconfig|projects|resume-from)|-pl|-rf)=(.*)/.exec(arg)?.slice(1) ?? arg,
  );
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const value = () => rest.shift() ?? invalid(`${arg} needs a value`);
    const tier = TIERS.find((name) => arg === `--${name}`);
    const flag = FLAGS.find((name) => arg === `--${name}`);
    if (tier && options.tier !== 'standard') invalid(`--${options.tier} and ${arg} exclude each other`);
    else if (tier) options.tier = tier;
    else if (flag) options.flags.add(flag);
    else if (arg === '--shard') options.shard = parseShard(value());
    else if (arg === '--kubeconfig') options.kubeconfig = value();
    else if (/^(-pl|--projects|-rf|--resume-from)$/.test(arg)) options.reactor.push(arg, value());
    else if (/^(-amd?|--also-make(-dependents)?)$/.test(arg)) options.reactor.push(arg);
    else if (/^-D(it\.)?test=/.test(arg)) options.names.push(arg);
    else options.maven.push(arg);
  }
  const needsClasses =
    options.tier === 'extended' ||
    options.shard.count > 1 ||
    options.flags.has('list') ||
    options.flags.has('record-times');
  if (options.names.length > 0 && needsClasses) {
    invalid('-Dtest and -Dit.test cannot be combined with --extended, --shard, --list or --record-times');
  }
  return options;
}

/** @param {string} text */
function parseShard(text) {
  const [index, count] = /^(\d{1,3})\/(\d{1,3})$/.exec(text)?.slice(1).map(Number) ?? [0, 0];
  return index >= 1 && index <= count
    ? { index, count }
    : invalid(`--shard needs K/N with K from 1 to N, such as 2/4, not "${text}"`);
}

/** @param {string} message @returns {never} */
function invalid(message) {
  throw new ExitError(2, `${message}. See ./weir test --help.`);
}
