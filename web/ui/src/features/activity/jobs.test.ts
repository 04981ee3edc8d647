import { expect, it } from 'vitest';
import type { Job } from '../../api/types.ts';
import { jobState } from './JobsPage.tsx';

const job = (change: Partial<Job>): Job => ({
  id: 'job-1',
  kind: 'notebook',
  subject: 'Notebook default/a',
  principal: 'ada',
  state: 'RUNNING',
  stopping: false,
  attempt: 1,
  attemptsMax: 3,
  percent: -1,
  message: '',
  file: null,
  error: null,
  worker: null,
  createdEpochMillis: 0,
  dueEpochMillis: 0,
  startedEpochMillis: null,
  endedEpochMillis: null,
  ...change,
});

it('should describe the state of a job', () => {
  expect(jobState(job({}))).toBe('running');
  expect(jobState(job({ percent: 39.6 }))).toBe('running 40 %');
  expect(jobState(job({ stopping: true }))).toBe('stopping');
  expect(jobState(job({ state: 'QUEUED', attempt: 0 }), 1)).toBe('queued');
  expect(jobState(job({ state: 'QUEUED', attempt: 0, dueEpochMillis: 9 }), 1)).toBe('scheduled');
  expect(jobState(job({ state: 'QUEUED' }), 1)).toBe('retrying');
  expect(jobState(job({ state: 'SUCCEEDED' }))).toBe('done');
});
