// A reporter of node:test that writes the test log.
import { relative } from 'node:path';
import { formatEntry } from './log.mjs';
import { ROOT } from './project.mjs';

/** @param {AsyncIterable<import('node:test/reporters').TestEvent>} events */
export default async function* report(events) {
  for await (const { type, data } of events) {
    // node:test reports an error of a finished test or hook only as a diagnostic, but exits with 1.
    if (type === 'test:diagnostic' && data.message.includes('generated asynchronous activity')) {
      const suite = data.file ? relative(ROOT, data.file) : 'node-test';
      yield formatEntry({ kind: 'failed', suite, test: 'unhandled error', message: data.message });
    }
    if (type !== 'test:pass' && type !== 'test:fail') continue;
    const entry = {
      suite: relative(ROOT, data.file ?? ''),
      test: data.name,
      seconds: data.details.duration_ms / 1000,
    };
    const skip = data.todo ?? (type === 'test:pass' && data.skip);
    if (skip) {
      yield formatEntry({ ...entry, kind: 'skipped', message: skip === true ? '' : skip });
    } else if (type === 'test:fail') {
      const { error } = data.details;
      if ('failureType' in error && error.failureType === 'subtestsFailed') continue;
      yield formatEntry({ ...entry, kind: 'failed', message: String(error.cause ?? error) });
    } else if (data.details.type !== 'suite') {
      yield formatEntry({ ...entry, kind: 'passed' });
    }
  }
}
