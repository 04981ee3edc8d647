// Finds the modules and test suites in the sources, so that selecting tests needs no build.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/**
 * @typedef {{path: string, artifact: string}} Module
 * @typedef {object} Suite The unit of selection: a test class, or a script that runs checks and tests.
 * @property {string} name The class name without `dev.weir.`, or the path that the script tests.
 * @property {string} module The module's path.
 * @property {'Test' | 'IT' | 'E2E' | 'script'} kind
 * @property {'none' | 'some' | 'all'} long Whether methods or the whole class have the tag "long".
 * @property {boolean} ordered Whether its tests depend on the earlier ones.
 */

/** @type {Suite} */
export const WEB_APP = { name: 'web/ui', module: 'web', kind: 'script', long: 'none', ordered: false };
/** @type {Suite} */
export const RUNNER = { ...WEB_APP, name: '.ci', module: 'codestyle' };
/** @type {Suite} */
export const SCRIPT_LINT = { ...RUNNER, name: '.ci/runner/scripts.lint.mjs' };

/** @param {string[]} path */
export const read = (...path) => readFileSync(join(ROOT, ...path), 'utf8');

/** Returns the lines of a file without comments and blank lines. @param {string} path */
export const readList = (path) =>
  read(path)
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim())
    .filter(Boolean);

/** @returns {Module[]} */
export function findModules(path = '.') {
  const pom = read(path, 'pom.xml').replace(/<parent>.*?<\/parent>/s, '');
  const [[, artifact]] = pom.matchAll(/<artifactId>(.*?)</g);
  const children = [...pom.matchAll(/<module>(.*?)</g)].flatMap(([, child]) =>
    findModules(join(path, child)),
  );
  return [{ path, artifact }, ...children];
}

/** Returns the suites of all modules. */
export function findSuites() {
  const sources = findModules().flatMap(({ path: module }) => {
    const directory = join(module, 'src/test/java/dev/weir');
    if (!existsSync(join(ROOT, directory))) return [];
    return readdirSync(join(ROOT, directory), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.java'))
      .sort()
      .map((file) => ({ module, file, text: read(directory, file) }));
  });
  return [WEB_APP, RUNNER, SCRIPT_LINT, ...parseSuites(sources)];
}

/**
 * Returns the concrete test classes. Relies on the formatter, which indents everything inside a class.
 * @param {{module: string, file: string, text: string}[]} sources
 * @returns {Suite[]}
 */
export function parseSuites(sources) {
  const byName = new Map(sources.map(({ file, text }) => [basename(file, '.java'), text]));
  /** @param {string} text @returns {string} */
  const withSuperclasses = (text) => {
    const parent = byName.get(/^(?:\w+ )*class \w+\s+extends (\w+)/m.exec(text)?.[1] ?? '');
    return parent ? `${text}\n${withSuperclasses(parent)}` : text;
  };
  return sources.flatMap(({ module, file, text }) => {
    if (!/^(public )?(final )?class /m.test(text)) return [];
    const inherited = withSuperclasses(text);
    const kind = /** @type {const} */ (['Test', 'IT', 'E2E']).find((end) => file.endsWith(`${end}.java`));
    if (!kind) {
      if (!/^ {2}@(Test|ParameterizedTest|TestFactory|Property)\b/m.test(inherited)) return [];
      throw new Error(`${file} has tests that would never run: end its name with Test, IT or E2E`);
    }
    const longMethods = /^ {2}@Tag\("long"\)/m.test(inherited) ? 'some' : 'none';
    return {
      name: file.replace(/\.java$/, '').replaceAll('/', '.'),
      module,
      kind,
      long: /^@Tag\("long"\)/m.test(inherited) ? 'all' : longMethods,
      ordered: /^@TestMethodOrder/m.test(inherited),
    };
  });
}
