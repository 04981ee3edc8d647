// Installs the programs that tests need, if that is possible without a prompt.
/** @import { Tier } from './options.mjs' */
import { spawn, spawnSync } from 'node:child_process';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { ROOT, read } from './project.mjs';

/** The cache that all clones share. */
export const USER_CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'weir');

const PYTHON = `python${read('.python-version').trim()}`;

/** The command, its purpose, and its Debian packages if there are suitable ones. */
const STANDARD = [
  ['shellcheck', 'linting shell scripts', 'shellcheck'],
  ['mariadbd', 'tests of MariaDB as a connection and as the metadata DB', 'mariadb-server-core'],
  ['psql', 'tests with psql', 'postgresql-client'],
  ['odbcinst', 'tests with ODBC', 'odbcinst unixodbc odbc-postgresql'],
  ['pgbouncer', 'tests of the metadata DB behind PgBouncer', 'pgbouncer'],
  ['redis-server', 'tests of Redis 7 ACL users', 'redis-server'],
  ['python3', 'downloading kubectl, Helm and Envoy', 'python3 python3-venv'],
  [PYTHON, 'tests with PyIceberg and ADBC'],
  ['python3.11', 'tests with dbt, Superset and TPC-DS data', 'python3.11-venv'],
  ['go', 'building the test cluster (Go 1.27 or newer)'],
];
const PODS = [
  ['ip', 'tests on pods', 'iproute2'],
  ['nsenter', 'tests on pods', 'util-linux'],
  ['sysctl', 'tests on pods', 'procps'],
];
const LONG = [
  ['pgbench', 'the kill test of streams', 'postgresql postgresql-client'],
  ['micromamba', 'tests of MySQL as the metadata DB'],
];
const BROWSER = ['chromium-headless-shell', 'browser tests', 'chromium-headless-shell fonts-liberation'];
const ACTIONLINT = ['actionlint', 'linting the GitHub workflows (installed if micromamba is present)'];
const ACTIONLINT_VERSION = '1.7.12';

/** @param {string} command */
const exists = (command) => spawnSync('sh', ['-c', `command -v ${command}`]).status === 0;

/** @param {string[][]} programs */
const missingOf = (programs) => programs.filter(([command]) => !exists(command));

/** @param {string[]} args */
function aptGet(...args) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  return spawnSync('apt-get', ['-y', '-qq', ...args], { env, stdio: 'ignore' }).status === 0;
}

/** Installs the missing programs that have Debian packages. @param {string[][]} programs */
function install(programs) {
  const groups = missingOf(programs).flatMap(([, , packages]) => (packages ? [packages.split(' ')] : []));
  if (groups.length === 0 || process.getuid?.() !== 0 || !exists('apt-get')) return;
  console.error(`weir test: installing ${groups.flat().join(' ')}`);
  aptGet('update');
  /** @param {string[]} packages */
  const add = (packages) => aptGet('install', '--no-install-recommends', ...packages);
  // One call is the fastest, but a single unavailable package fails all of it.
  if (!add(groups.flat())) groups.forEach(add);
}

/** Returns whether actionlint is on the PATH after trying to install it. Debian has no package. */
function installActionlint() {
  const prefix = join(USER_CACHE, `actionlint-${ACTIONLINT_VERSION}`);
  process.env.PATH += delimiter + join(prefix, 'bin');
  if (!exists('actionlint') && exists('micromamba')) {
    console.error('weir test: installing actionlint for linting the GitHub workflows');
    const options = [
      '--yes',
      '--no-deps',
      '--override-channels',
      '--channel=conda-forge',
      '--prefix',
      prefix,
    ];
    spawnSync('micromamba', ['create', ...options, `actionlint=${ACTIONLINT_VERSION}`], { stdio: 'ignore' });
  }
  return exists('actionlint');
}

/** Installs a tier's programs and describes those that remain missing. @param {Tier} tier */
export function installPrerequisites(tier) {
  const all = [...STANDARD, ...PODS, ...LONG];
  const needed = { standard: STANDARD, extended: [...STANDARD, ...PODS], long: all, all }[tier];
  install([...needed, BROWSER]);
  const missing = missingOf(needed);
  if (!installActionlint()) missing.push(ACTIONLINT);
  // The headless shell uses fewer resources than the full browser, which is the fallback.
  if (!exists(BROWSER[0]) && !exists('chromium')) {
    missing.push(BROWSER);
    process.env.WEIR_SKIP_BROWSER = '1';
  }
  if (!exists(PYTHON)) process.env.WEIR_SKIP_PYTHON = '1';
  return missing.map(
    ([command, purpose, packages]) =>
      `${purpose}: ${command} is not on the PATH${packages ? ` (Debian: apt-get install ${packages})` : ''}`,
  );
}

/**
 * A new machine compiles etcd for a minute, and without micromamba Kubernetes for ten. Starts that at low priority,
 * with the same options as GoBuild, to use the core that installations and downloads leave idle.
 * @param {Tier} tier
 */
export function precompileCluster(tier) {
  if (!exists('go')) return;
  const all = tier === 'standard' ? ['./kubernetes'] : ['./...', 'tool'];
  const programs = exists('micromamba') ? ['go.etcd.io/etcd/server/v3'] : all;
  const go = ['go', 'list', '-export', '-deps', '-trimpath', '-gcflags=all=-dwarf=false', ...programs];
  const child = spawn('nice', ['-n', '19', ...go], {
    cwd: join(ROOT, 'e2e/cluster/go'),
    env: { ...process.env, CGO_ENABLED: '0', GOGC: '400' },
    stdio: 'ignore',
  });
  child.unref();
  process.on('exit', () => child.kill());
}
