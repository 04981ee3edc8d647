// A reporter of Vitest that appends to the test log at WEIR_TEST_LOG.
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { formatEntry } from './log.mjs';
import { ROOT } from './project.mjs';

export default class TestLogReporter {
  /** @param {import('../../web/ui/node_modules/vitest/dist/node.js').TestModule} file */
  onTestModuleEnd(file) {
    const lines = [...file.children.allTests()].map((test) => {
      const result = test.result();
      return formatEntry({
        kind: result.state === 'pending' ? 'failed' : result.state,
        suite: relative(ROOT, file.moduleId),
        test: test.fullName,
        seconds: (test.diagnostic()?.duration ?? 0) / 1000,
        message: result.state === 'skipped' ? result.note : result.errors?.[0]?.message,
      });
    });
    appendFileSync(process.env.WEIR_TEST_LOG ?? '/dev/stdout', lines.join(''));
  }
}
