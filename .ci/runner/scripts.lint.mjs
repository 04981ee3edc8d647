// Lints the shell scripts and the GitHub workflows. Both linters are system programs, so this is in the extended tier.

import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { test } from 'node:test';
import { exists } from './prerequisites.mjs';
import { ROOT } from './project.mjs';

const SCRIPTS = [
  'weir',
  '.ci/run',
  '.ci/test',
  '.ci/check',
  'web/ui/build.sh',
  'web/ui/e2e/run.sh',
  'dist/src/main/resources/dev/weir/dist/training/sandbox.sh',
];

/** @param {string} program @param {string[]} args */
function lint(program, args) {
  test(`${program} finds nothing`, { skip: !exists(program) && `${program} is not on the PATH` }, () => {
    execFileSync(program, args, { cwd: ROOT, stdio: 'inherit' });
  });
}

lint('shellcheck', ['--external-sources', ...SCRIPTS]);
lint('actionlint', globSync('.github/workflows/*.yml', { cwd: ROOT }));
