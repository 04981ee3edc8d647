// Steps that find a user's queries in the usage and activity pages.
import assert from 'node:assert/strict';
import { eventually, url } from '../browser.mjs';

/** Runs a statement as the user of the page, and returns its rows as objects. */
export async function runSql(page, sql) {
  const queries = `${url}/api/v1/queries`;
  const submitted = await page.request.post(queries, { data: { sql }, headers: { 'X-Weir-Request': '1' } });
  const { id } = await submitted.json();
  const read = async (path) =>
    (await page.request.get(`${queries}/${id}${path}`, { headers: { Accept: 'application/json' } })).json();
  const status = await eventually(
    () => read('?wait=10'),
    ({ state }) => !['QUEUED', 'PLANNING', 'RUNNING'].includes(state),
  );
  assert.equal(status.state, 'SUCCEEDED', JSON.stringify(status.error));
  const { rows } = await read('/rows?limit=100000');
  return rows.map((row) => Object.fromEntries(status.columns.map(({ name }, i) => [name, row[i]])));
}

const number = (text) => Number(text.replaceAll(',', ''));

/**
 * Finds a user's row in the usage page, compares it with SHOW USAGE, and follows its link to the activity
 * page, where the page stays. The page must belong to an administrator, and the user's queries must have
 * finished. Returns the user's `queries`, `failed`, `cacheHits` and `cpuSeconds`.
 */
export async function findQueriesOf(page, user) {
  const rows = (await runSql(page, 'SHOW USAGE')).filter((row) => row.user === user);
  const sum = (column) => rows.reduce((total, row) => total + Number(row[column]), 0);
  const expected = { queries: sum('queries'), failed: sum('failed_queries'), cacheHits: sum('cache_hits') };
  assert.ok(expected.queries > 0, `${user} has no usage`);

  await page.getByRole('link', { name: 'Compute', exact: true }).first().click();
  await page.getByRole('navigation', { name: 'Compute' }).getByRole('link', { name: 'Usage' }).click();
  const row = page
    .getByRole('tabpanel', { name: 'Usage by user' })
    .getByRole('row')
    .filter({ has: page.getByRole('cell', { name: user, exact: true }) });
  await row.getByRole('link', { name: `${expected.queries.toLocaleString('en-GB')} queries of` }).waitFor();
  const [, queries, failed, cacheHits, , cpuSeconds] = (await row.getByRole('cell').allInnerTexts()).map(
    number,
  );
  assert.deepEqual({ queries, failed, cacheHits }, expected);
  assert.ok(Math.abs(cpuSeconds - sum('cpu_seconds')) < 0.001, `${cpuSeconds} CPU seconds`);

  await row.getByRole('link').click();
  const list = page.getByRole('region', { name: 'Queries' });
  await list.getByRole('row').nth(1).waitFor();
  const totals = await page.getByRole('list', { name: 'Totals' }).locator('b').allInnerTexts();
  assert.deepEqual(totals.slice(0, 3).map(number), [queries, failed, cacheHits]);
  assert.deepEqual(new Set(await list.locator('tbody td:nth-child(5)').allInnerTexts()), new Set([user]));
  return { ...expected, cpuSeconds: sum('cpu_seconds') };
}
