// A team's first day, without SQL or a terminal. TeamIT runs it on the unpacked archive, and reads the PDF
// that it writes to WEIR_OUTPUT.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { allRendered, browserForTests, screenshot, token, url } from '../browser.mjs';
import { acceptInvitation, createRole, findAuditEntries, invite } from './inviting.mjs';
import {
  buildDashboard,
  CHANNEL,
  checkDashboard,
  createModel,
  drillToRows,
  scenario,
  sql,
  uploadFiles,
} from './modelling.mjs';
import { shareDashboard } from './sharing.mjs';
import { signInByEmail } from './signing-in.mjs';
import { receivePdf, subscribeToPdf } from './subscribing.mjs';
import { findQueriesOf } from './usage.mjs';

const name = process.env.WEIR_SCENARIO ?? 'team';
const names = scenario(name);
const role = `${name}-partners`;
const user = `${name}-colleague`;
const email = `${user}@example.com`;
const ROW_FILTER = `channel IN ('Partner''s shop', 'Online')`;

/** Returns the margins that the pivot table shows to the colleague, in reading order. */
async function expectedMargins() {
  const margin = `SELECT printf('%.1f%%', 100 * sum(profit) / sum(revenue)) FROM ${names.joined}`;
  const cells = await sql(
    `${margin} WHERE ${ROW_FILTER} GROUP BY ROLLUP (state, channel), ROLLUP (category) ORDER BY state, channel, category`,
  );
  return cells.flat();
}

describe('a team in the browser', () => {
  const open = browserForTests();

  test('goes from two files to a subscribed colleague with a row filter', async () => {
    const page = await open(`/login#token=${token}`, { signedIn: false });
    await page.waitForURL(`${url}/`);
    await uploadFiles(page, names);
    await createModel(page, names);
    await buildDashboard(page, names);
    await drillToRows(page, names);

    const [orders, stores] = [names.orders, names.stores].map((table) => `default.${table}`);
    await createRole(page, {
      name: role,
      tables: [orders, stores],
      filter: { table: orders, column: 'channel', values: [CHANNEL, 'Online'] },
    });
    const link = await invite(page, { name: user, displayName: 'A colleague', email, roles: [role] });
    const colleague = await open(null, { signedIn: false });
    await acceptInvitation(colleague, link);
    const dashboard = `${url}/api/v1/dashboards/${names.dashboard}`;
    assert.equal((await colleague.request.get(dashboard)).status(), 404, 'private until it is shared');

    await page.goto(`${url}/d/${names.dashboard}`);
    await allRendered(page);
    await screenshot(page, 'team-owner');
    assert.deepEqual(await shareDashboard(page, user), []);
    await checkDashboard(colleague, names, ROW_FILTER);
    await screenshot(colleague, 'team-colleague');
    await colleague.close();

    await subscribeToPdf(page, user);
    writeFileSync(join(process.env.WEIR_OUTPUT, 'report.pdf'), await receivePdf(page, email));
    writeFileSync(join(process.env.WEIR_OUTPUT, 'margins.txt'), (await expectedMargins()).join('\n'));

    await findQueriesOf(page, user);
    const entries = await findAuditEntries(page, { user, object: names.dashboard });
    assert.deepEqual(
      new Set(entries.map(({ action, outcome }) => `${action} ${outcome}`)),
      new Set(['view OK']),
    );
    await screenshot(page, 'team-audit');
    await page.getByRole('status').getByRole('link', { name: 'Activity' }).click();
    await page.getByRole('region', { name: 'Queries' }).getByText(user).first().waitFor();
  });

  test('signs in with a link from an email', async () => {
    await signInByEmail(await open(null), await open(null, { signedIn: false }), `${name}-visitor`);
  });
});
