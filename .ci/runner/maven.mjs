// Builds once, then runs only the test plugins, so that no module waits for the tests of another.
/** @import { Job } from './jobs.mjs' */
/** @import { Options } from './options.mjs' */
/** @import { Suite } from './project.mjs' */
import { appendFileSync, existsSync, linkSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ExitError } from './options.mjs';
import { execute } from './process.mjs';
import { findModules, ROOT, read } from './project.mjs';
import { slots, tagOptions } from './selection.mjs';

const MAVEN = ['./mvnw', '-B', '-ntp'];
const LISTENER = 'libs/testlog';
const REPOSITORY = join(ROOT, 'target/tests/repository');
const BUILD_LOG = 'target/tests/build.log';
const BUILD_LINES_MAX = 150;

/** Returns the paths of the modules that the options select. @param {Options} options */
export async function selectModules({ reactor, maven }) {
  const modules = findModules();
  if (reactor.length === 0) return modules.map(({ path }) => path);
  const selectors = reactor.map((arg, i) =>
    /^(-pl|--projects)$/.test(reactor[i - 1]) ? withSubmodules(arg) : arg,
  );
  let output = '';
  // Nothing is bound to this phase, so Maven only prints the modules.
  const command = [
    ...MAVEN,
    'pre-clean',
    ...selectors,
    ...maven.filter((arg) => !/^(-q|--quiet)$/.test(arg)),
  ];
  const status = await execute(command, (line) => {
    output += `${line}\n`;
  });
  if (status !== 0) throw new ExitError(2, `Maven rejected the options:\n${output}`);
  return modules
    .filter(({ artifact }) => output.includes(`< dev.weir:${artifact} >`))
    .map(({ path }) => path);
}

/** Adds the submodules to a value of -pl, which Maven 3 does not do. @param {string} projects */
export function withSubmodules(projects) {
  return projects.replace(/([!-]?)([^,]+)/g, (selector, negation, name) => {
    const module = findModules()
      .slice(1)
      .find(({ path, artifact }) => [path, `${path}/`, `:${artifact}`].includes(name));
    return module
      ? findModules(module.path)
          .map(({ path }) => negation + path)
          .join()
      : selector;
  });
}

/** Returns a command for modules and their dependencies. @param {string[]} modules @param {Options} options */
function reactorCommand(modules, { reactor, maven }) {
  const projects = reactor.length === 0 ? [] : ['-pl', [...modules, LISTENER].join(), '-am'];
  // Only a run over all modules lasts long enough for the optimizing compiler to repay its CPU time.
  const jvm =
    reactor.length === 0 ? ['env', `MAVEN_OPTS=-XX:TieredStopAtLevel=4 ${process.env.MAVEN_OPTS ?? ''}`] : [];
  return [...jvm, ...MAVEN, ...maven, '-T', '3', '--fail-at-end', ...projects];
}

/**
 * Returns the job that runs the Enforcer, Spotless and Checkstyle at low priority.
 * @param {string[]} modules @param {Options} options @returns {Job}
 */
export function lintJob(modules, options) {
  return {
    name: 'Java linters',
    slots: 0,
    command: () => ['nice', '-n', '10', ...reactorCommand(modules, options), '--quiet', 'validate'],
    modules: [],
  };
}

/** Compiles and packages, without repeating {@link lintJob}. @param {string[]} modules @param {Options} options */
export async function build(modules, options) {
  const skips = ['-DskipTests', '-Denforcer.skip', '-Dspotless.check.skip', '-Dcheckstyle.skip'];
  console.log(`weir test: building (the first build also downloads dependencies; log: ${BUILD_LOG})`);
  writeFileSync(join(ROOT, BUILD_LOG), '');
  const status = await execute([...reactorCommand(modules, options), 'package', ...skips], (line) =>
    appendFileSync(join(ROOT, BUILD_LOG), `${line}\n`),
  );
  if (status === 0) return;
  // Maven repeats its errors at the end, but those of the web app's build are only further up.
  const lines = read(BUILD_LOG).split('\n');
  console.log(
    lines
      .filter((line) => !line.startsWith('[INFO] '))
      .slice(-BUILD_LINES_MAX)
      .join('\n'),
  );
  throw new ExitError(4, `the build failed, so no test ran. The full output is in ${BUILD_LOG}.`);
}

/**
 * Links the built modules into a repository of this clone, from which the test jobs resolve them. Installing
 * them in ~/.m2 would mix the builds of different clones. The links are hard links, because Maven rejects symbolic ones.
 */
export function linkArtifacts() {
  if (!existsSync(join(ROOT, LISTENER, 'target/classes'))) {
    throw new ExitError(4, 'there is no previous build. Run the command without --no-build.');
  }
  const [[, version]] = read('pom.xml').matchAll(/<version>(.*?)</g);
  rmSync(join(REPOSITORY, 'dev/weir'), { recursive: true, force: true });
  for (const { path, artifact } of findModules()) {
    const target = join(ROOT, path, 'target');
    const directory = join(REPOSITORY, 'dev/weir', artifact, version);
    const [pom, jar, testJar] = ['.pom', '.jar', '-tests.jar'].map((end) => `${artifact}-${version}${end}`);
    mkdirSync(directory, { recursive: true });
    linkSync(join(ROOT, path, 'pom.xml'), join(directory, pom));
    for (const file of [jar, testJar]) {
      if (existsSync(join(target, file))) linkSync(join(target, file), join(directory, file));
    }
  }
}

/** Deletes Failsafe's summaries: it would report an earlier failure again in a module without selected tests. */
export function deleteFailsafeSummaries() {
  for (const { path } of findModules()) {
    rmSync(join(ROOT, path, 'target/failsafe-reports/failsafe-summary.xml'), { force: true });
  }
}

/** Returns the job that runs these classes. @param {Suite[]} suites @param {Options} options @returns {Job} */
export function classesJob(suites, { tier, maven }) {
  const modules = [...new Set(suites.map(({ module }) => module))];
  const names = Object.entries({
    test: suites.filter(({ kind }) => kind === 'Test'),
    'it.test': suites.filter(({ kind }) => kind !== 'Test'),
  })
    .filter(([, classes]) => classes.length > 0)
    .map(([property, classes]) => `-D${property}=${classes.map(({ name }) => `dev.weir.${name}`)}`);
  // A tag filter can leave a class without tests, and JUnit does not report such a class.
  const filtered = maven.some((arg) => /^-D(groups|excludedGroups|skipITs|skipTests)\b/.test(arg));
  const certain = suites.filter(({ long }) => long === 'none' || tier === 'long' || tier === 'all');
  return {
    name: modules.join(', '),
    slots: slots(suites, tier),
    command: testCommand(modules, names, [...tagOptions(tier, suites), ...maven]),
    modules: findModules()
      .filter(({ path }) => modules.includes(path))
      .map(({ path, artifact }) => {
        /** @param {Suite[]} some */
        const own = (some) => some.filter(({ module }) => module === path).map(({ name }) => name);
        return { path, artifact, suites: own(suites), expected: filtered ? [] : own(certain) };
      }),
  };
}

/** Returns the job for -Dtest and -Dit.test. @param {string[]} modules @param {Options} options @returns {Job} */
export function namedTestsJob(modules, { tier, names, maven }) {
  return {
    name: 'named tests',
    slots: 1,
    command: testCommand(modules, names, [...tagOptions(tier, []), ...maven]),
    modules: [],
  };
}

/** @param {string[]} modules @param {string[]} names @param {string[]} more @returns {Job['command']} */
function testCommand(modules, names, more) {
  return (directory) => [
    ...MAVEN,
    '-pl',
    modules.join(),
    ...names.flatMap((name) =>
      name.startsWith('-Dtest=')
        ? [name, 'surefire:test']
        : [name, 'failsafe:integration-test', 'failsafe:verify'],
    ),
    // A failure must not hide the results of later tests.
    '--fail-never',
    '-Dmaven.test.failure.ignore=true',
    '-Dsurefire.failIfNoSpecifiedTests=false',
    '-Dfailsafe.failIfNoSpecifiedTests=false',
    `-Dmaven.repo.local.head=${REPOSITORY}`,
    `-Dmaven.test.additionalClasspath=${join(ROOT, LISTENER, 'target/classes')}`,
    `-Dweir.tests.log=${directory}`,
    ...more,
  ];
}
