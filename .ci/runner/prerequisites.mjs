// The programs that the extended and long tiers need. The standard tier needs only the JDK and Node.js.
/** @import { Tier } from './options.mjs' */
import { spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { read } from './project.mjs';

/** The cache that all clones share. */
export const USER_CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'weir');

/**
 * @typedef {object} Program
 * @property {string} command
 * @property {string} purpose
 * @property {string} [apt] Its Debian packages, if there are suitable ones.
 * @property {string} [install] Otherwise, the command that installs it.
 */

const PYTHON_VERSION = read('.python-version').trim();
const ACTIONLINT_PREFIX = join(USER_CACHE, 'actionlint-1.7.12');
const CONDA = '--yes --override-channels --channel=conda-forge';

/** @type {Program} */
const BROWSER = {
  command: 'chromium-headless-shell',
  purpose: 'browser tests',
  apt: 'chromium-headless-shell fonts-liberation',
};
/** @type {Program} */
const ACTIONLINT = {
  command: 'actionlint',
  purpose: 'linting the GitHub workflows',
  install: `micromamba create ${CONDA} --no-deps --prefix '${ACTIONLINT_PREFIX}' actionlint=1.7.12`,
};
/** @type {Program[]} */
const EXTENDED = [
  BROWSER,
  ACTIONLINT,
  { command: 'shellcheck', purpose: 'linting shell scripts', apt: 'shellcheck' },
  { command: 'mariadbd', purpose: 'tests with MariaDB', apt: 'mariadb-server-core' },
  { command: 'psql', purpose: 'tests with psql', apt: 'postgresql-client' },
  { command: 'odbcinst', purpose: 'tests with ODBC', apt: 'odbcinst unixodbc odbc-postgresql' },
  { command: 'pgbouncer', purpose: 'tests with PgBouncer', apt: 'pgbouncer' },
  { command: 'redis-server', purpose: 'tests of Redis 7 ACL users', apt: 'redis-server' },
  { command: 'openssl', purpose: 'tests of PostgreSQL with TLS', apt: 'openssl' },
  { command: 'mount', purpose: 'tests of full disks', apt: 'mount' },
  { command: 'ip', purpose: 'tests on pods', apt: 'iproute2' },
  { command: 'nsenter', purpose: 'tests on pods', apt: 'util-linux' },
  { command: 'sysctl', purpose: 'tests on pods', apt: 'procps' },
  {
    command: `python${PYTHON_VERSION}`,
    purpose: 'tests with dbt and other Python clients',
    install: `uv python install ${PYTHON_VERSION}`,
  },
  {
    command: 'go',
    purpose: 'building the test cluster',
    install: `micromamba install ${CONDA} 'go>=1.27'`,
  },
];
/** @type {Program[]} */
const LONG = [
  { command: 'python3.11', purpose: 'the test with Superset', apt: 'python3.11-venv' },
  { command: 'pgbench', purpose: 'the kill test of streams', apt: 'postgresql postgresql-client' },
  {
    command: 'micromamba',
    purpose: 'tests with MySQL',
    install: 'bash <(curl -L https://micro.mamba.pm/install.sh)',
  },
];

/** Programs that many machines have, but the README does not require. */
const UNDECLARED = /^(python|pip|chromium|apt-get$|kubectl$|helm$|docker$|gcc$|make$)/;

const folders = () => (process.env.PATH ?? '').split(delimiter).filter(existsSync);

/** @param {string} command */
export const exists = (command) => folders().some((folder) => existsSync(join(folder, command)));

/** @param {Program} program */
const isMissing = (program) => !exists(program.command) && !(program === BROWSER && exists('chromium'));

/** @param {string} command */
const succeeds = (command) =>
  spawnSync('bash', ['-c', command], {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    stdio: 'ignore',
  }).status === 0;

/** Installs Debian packages, if that is possible without a prompt. @param {string[]} groups */
function installPackages(groups) {
  if (groups.length === 0 || process.getuid?.() !== 0 || !exists('apt-get')) return;
  console.log(`weir test: installing ${groups.join(' ')}`);
  succeeds('apt-get update');
  /** @param {string} packages */
  const add = (packages) => succeeds(`apt-get install -y --no-install-recommends ${packages}`);
  // One call is the fastest, but a single unavailable package fails all of it.
  if (!add(groups.join(' '))) groups.forEach(add);
}

/** Installs the programs of a tier and returns those that remain missing. @param {Exclude<Tier, 'standard'>} tier */
export function installPrerequisites(tier) {
  const needed = tier === 'extended' ? EXTENDED : [...EXTENDED, ...LONG];
  // Debian puts servers where only root searches.
  process.env.PATH = [process.env.PATH, '/usr/sbin', join(ACTIONLINT_PREFIX, 'bin')].join(delimiter);
  installPackages(needed.filter(isMissing).flatMap(({ apt }) => apt ?? []));
  if (isMissing(ACTIONLINT) && exists('micromamba')) succeeds(installCommands([ACTIONLINT])[0]);
  if (isMissing(BROWSER)) process.env.WEIR_SKIP_BROWSER = '1';
  return needed.filter(isMissing);
}

/** Returns the shell commands that install these programs. @param {Program[]} programs */
export function installCommands(programs) {
  const packages = programs.flatMap(({ apt }) => apt ?? []);
  return [
    ...(packages.length > 0 ? [`sudo apt-get install ${packages.join(' ')}`] : []),
    ...programs.flatMap(({ install }) => install ?? []),
  ];
}

/**
 * Returns a PATH without the programs of the other tiers, so that a standard test which needs one is not green on a
 * machine that happens to have it. A directory with such a program is replaced by links to its other programs.
 * @param {string} directory Receives the links. @param {string[]} path
 */
export function standardPath(directory, path = folders()) {
  const commands = [...EXTENDED, ...LONG].map(({ command }) => command);
  /** @param {string} name */
  const isHidden = (name) => commands.includes(name) || UNDECLARED.test(name);
  rmSync(directory, { recursive: true, force: true });
  return path
    .map((folder, index) => {
      const names = globSync('*', { cwd: folder }); // Empty for a file or an unreadable directory.
      if (!names.some(isHidden)) return folder;
      const links = join(directory, String(index));
      mkdirSync(links, { recursive: true });
      for (const name of names.filter((name) => !isHidden(name))) {
        symlinkSync(resolve(folder, name), join(links, name));
      }
      return links;
    })
    .join(delimiter);
}
