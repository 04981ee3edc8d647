import { expect, it } from 'vitest';
import { WeirError } from '../../api/client.ts';
import { audienceOf, type SharingFields, withSharingOf } from '../sharing/visibility.ts';
import { createPrivate } from './create.ts';

const shared: SharingFields = { visibility: 'Everyone', grants: [{ user: 'ada', privileges: ['Update'] }] };

/** Creates a copy of `shared` on a server where the names that match `hidden` belong to other users. */
const createAmong = (hidden: RegExp) =>
  createPrivate({ title: 'Sales', ...shared }, 'sales', ['sales'], async (slug, spec) => {
    if (hidden.test(slug)) throw new WeirError(409, { code: 'COMMIT_CONFLICT', message: 'Not available.' });
    return { slug, spec };
  });

it('should create a private copy under the first name that is free', async () => {
  expect(await createAmong(/^sales-2$/)).toEqual({
    slug: 'sales-3',
    spec: { title: 'Sales', visibility: 'Private' },
  });
});

it('should find a name however many are hidden', async () => {
  expect((await createAmong(/^sales-\d{1,3}$/)).slug).toMatch(/^sales-\w{4,}$/);
});

it('should retain the current sharing when an earlier version is restored', () => {
  const restored = withSharingOf({ title: 'Old', ...shared }, { visibility: 'Private' });
  expect(restored).toEqual({ title: 'Old', visibility: 'Private' });
  expect([restored, shared, {}, { grants: shared.grants ?? [] }].map(audienceOf)).toEqual([
    'nobody',
    'everyone',
    'everyone',
    'some',
  ]);
});
