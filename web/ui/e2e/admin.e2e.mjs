import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, eventually, resize, screenshot, token, url } from './browser.mjs';
import { acceptInvitation, createRole, findAuditEntries, invite } from './team/inviting.mjs';

const TABLE = 'default.admin_staff';
const ROLE = 'admin-test-north';
const USER = 'admin.test.nora';
const DASHBOARD = 'admin-test-staff';
const TRICKY = "O'Hare') OR (true";

async function api(method, path, body) {
  const response = await fetch(`${url}/api/v1${path}`, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  const text = await response.text();
  assert.ok(response.ok || method === 'DELETE', text);
  return text && JSON.parse(text);
}

async function sql(statement) {
  const { id } = await api('POST', '/queries', { sql: statement });
  assert.equal((await api('GET', `/queries/${id}?wait=30`)).state, 'SUCCEEDED');
}

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const tab = (page, name) =>
  page.getByRole('navigation', { name: 'Administration' }).getByRole('link', { name }).click();

async function chooseForUser(page, item) {
  await button(page, `More actions for ${USER}`).click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
}

/** Returns the sorted rows that the dashboard's chart has for the page's session. */
const chartRows = (page) =>
  page.evaluate(async (slug) => {
    const init = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' };
    const { rows } = await (await fetch(`/api/v1/dashboards/${slug}/charts/staff/data`, init)).json();
    return rows.map(String).sort();
  }, DASHBOARD);

async function removeObjects() {
  for (const path of [`/users/${USER}`, `/roles/${ROLE}`, `/dashboards/${DASHBOARD}`])
    await api('DELETE', path);
  await sql(`DROP TABLE IF EXISTS ${TABLE}`);
}

describe('administration', () => {
  const open = browserForTests();
  const VISIBLE = ['Ada,', 'Cy,'];

  before(async () => {
    await removeObjects();
    await sql(`CREATE TABLE ${TABLE} PRIMARY KEY (name) AS SELECT * FROM (VALUES ('Ada', 'North', 10),
      ('Bo', 'South', 20), ('Cy', '${TRICKY.replaceAll("'", "''")}', 30)) AS t(name, site, pay)`);
    await api('PUT', `/dashboards/${DASHBOARD}`, {
      apiVersion: 'weir.dev/v1alpha1',
      kind: 'Dashboard',
      metadata: { name: DASHBOARD },
      spec: {
        warehouseRef: { name: 'local' },
        title: 'Staff by site',
        charts: [{ name: 'staff', title: 'Staff', type: 'Table', sql: `SELECT name, pay FROM ${TABLE}` }],
      },
    });
  });
  after(removeObjects);

  test('attributes select the rows of a user, and the editor closes a base table', async (t) => {
    const name = 'admin-test-sites';
    const shifts = 'default.admin_shifts';
    t.after(async () => {
      for (const kind of ['users', 'roles', 'models']) await api('DELETE', `/${kind}/${name}`);
      await sql(`DROP TABLE IF EXISTS ${shifts}`);
    });
    await sql(`CREATE TABLE ${shifts} AS SELECT name AS worker FROM ${TABLE}`);
    const joins = [{ name: 'staff', table: TABLE, keys: [{ field: 'worker', column: 'name' }] }];
    await api('PUT', `/models/${name}`, {
      apiVersion: 'weir.dev/v1alpha1',
      kind: 'Model',
      metadata: { name },
      spec: { warehouseRef: { name: 'local' }, title: 'Shifts', table: shifts, joins },
    });
    const page = await open(null);
    await createRole(page, { name, tables: [TABLE, shifts] });
    await button(page, 'Add condition').first().click();
    await page.getByLabel('Column', { exact: true }).selectOption('site');
    await page.getByLabel('Operator').selectOption('matches user attribute');
    await page.getByPlaceholder('Attribute name').fill('sites');
    await button(page, `Add this filter to ${shifts}`).waitFor();
    await checkAccessibility(page, 'admin-open-table');
    await screenshot(page, 'admin-open-table');
    await button(page, `Add this filter to ${shifts}`).click();
    await button(page, 'Save').click();
    await page.getByText('Saved', { exact: true }).waitFor();
    assert.equal((await api('GET', `/roles/${name}`)).warnings, undefined);

    await api('POST', '/users', { name, roles: [name], attributes: { sites: 'South' } });
    await tab(page, 'Users');
    await button(page, `Edit ${name}`).click();
    await page.getByLabel('Values of attribute 1').fill(`North\n${TRICKY}`);
    await checkAccessibility(page, 'admin-attributes');
    await screenshot(page, 'admin-attributes');
    await button(page, 'Save').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    const member = await open(null, { signedIn: false });
    await member.clock.install();
    await member.goto(
      `${url}/login?next=/d/${DASHBOARD}#token=${(await api('POST', '/tokens', { user: name })).token}`,
    );
    await member.getByText('Cy', { exact: true }).waitFor();
    assert.deepEqual(await chartRows(member), ['Ada,10', 'Cy,30']);
    await sql(`ALTER USER "${name}" SET ATTRIBUTES (sites = 'South')`);
    await eventually(async () => {
      await member.clock.fastForward(30_000);
      return member.getByText('Bo', { exact: true }).isVisible();
    }, Boolean);
  });

  test('a role is built without SQL, and a concurrent edit loses nothing', async () => {
    const page = await open(null);
    const filter = { table: TABLE, column: 'site', values: ['North', TRICKY] };
    await createRole(page, { name: ROLE, tables: [TABLE], filter });
    await page.getByText('The filter shows 2 of 3 rows.').waitFor();

    await button(page, 'Add mask').click();
    await page.getByLabel('Masked column').selectOption('pay');
    await page.getByLabel('Mask', { exact: true }).selectOption('SQL expression');
    await page.getByLabel('Mask expression').fill('salary');
    await button(page, 'Save').click();
    await page.getByText('The role was not saved.').waitFor();
    await page.getByText(/The mask of pay does not fit/).waitFor();
    await checkAccessibility(page, 'admin-role');
    await page.getByLabel('Mask', { exact: true }).selectOption('Hide (null)');

    await api('PUT', `/roles/${ROLE}`, {
      grants: (await api('GET', `/roles/${ROLE}`)).grants,
      members: ['zed'],
    });
    await button(page, 'Save').click();
    await page.getByText('Added the member zed').waitFor();
    await checkAccessibility(page, 'admin-conflict');
    await button(page, 'Combine changes').click();
    await button(page, 'Save').click();
    await page.getByText('Saved', { exact: true }).waitFor();
    const { members, grants } = await api('GET', `/roles/${ROLE}`);
    assert.deepEqual([members, grants[0].columnMasks], [['zed'], { pay: 'NULL' }]);

    await button(page, 'YAML').click();
    assert.match(
      await page.getByLabel('The WarehouseRole as YAML').inputValue(),
      /rowFilter: site IN \('North'/,
    );
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await resize(page, { width: 320, height: 640 });
    await screenshot(page, 'admin-role-320');
    assert.equal(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth), 0);
    await page.setViewportSize({ width: 1440, height: 900 });
    await tab(page, 'Roles');
    await page.getByRole('link', { name: ROLE }).waitFor();
    await checkAccessibility(page, 'admin-roles');
  });

  test('a colleague is invited, signs in again, is viewed as, audited and disabled', async () => {
    const page = await open(null);
    const person = { name: USER, displayName: 'Nora North', email: 'nora@admin.example', roles: [ROLE] };
    const link = await invite(page, person, (name) => checkAccessibility(page, `admin-${name}`));
    const nora = await open(null, { signedIn: false });
    const personal = await acceptInvitation(nora, link, (name) => checkAccessibility(nora, `admin-${name}`));
    assert.deepEqual(await chartRows(nora), VISIBLE);

    await nora.goto(link);
    await nora.getByText('This invitation has already been used.').waitFor();
    await nora.context().clearCookies();
    await nora.goto(`${url}/login?next=/settings`);
    await nora.getByLabel('Token or sign-in link').fill(personal);
    await button(nora, 'Sign in').click();
    await button(nora, 'New token').click();
    await nora.getByLabel('Label').fill('Laptop');
    await button(nora, 'Create token').click();
    assert.match(await nora.getByRole('dialog').getByLabel('Token', { exact: true }).inputValue(), /^weir_/);
    await button(nora, 'Close').click();
    await button(nora, 'Revoke Laptop').waitFor();
    await checkAccessibility(nora, 'admin-settings');
    await button(nora, 'Revoke Laptop').click();
    await button(nora.getByRole('dialog'), 'Revoke').click();
    await button(nora, 'Revoke Laptop').waitFor({ state: 'detached' });
    assert.equal(await nora.getByRole('link', { name: 'Administration' }).count(), 0);

    // The administrator's result is cached, and open in another tab, when the view starts.
    const other = await page.context().newPage();
    await other.goto(`${url}/d/${DASHBOARD}`);
    await other.getByText('Bo', { exact: true }).waitFor();
    await checkAccessibility(page, 'admin-users');
    await chooseForUser(page, 'View as this user');
    await other.getByText(/You are viewing Weir as/).waitFor();
    await other.getByText('Ada', { exact: true }).waitFor();
    assert.equal(await other.getByText('Bo', { exact: true }).count(), 0);
    assert.deepEqual(await chartRows(other), VISIBLE);
    await checkAccessibility(other, 'admin-view-as');
    await other.close();
    await button(page, 'Exit view').click();
    await page.waitForURL(`${url}/admin/users`);
    assert.equal((await chartRows(page)).length, 3);

    const viewed = await findAuditEntries(page, { user: 'admin', action: 'view', object: `(as ${USER})` });
    assert.match(viewed[0].object, new RegExp(DASHBOARD));
    const own = await findAuditEntries(page, { user: USER, action: 'accept' });
    assert.equal(own[0].outcome, 'OK');
    await checkAccessibility(page, 'admin-audit');

    await tab(page, 'Users');
    await chooseForUser(page, 'Disable');
    await checkAccessibility(page, 'admin-confirm');
    await button(page.getByRole('dialog'), 'Disable').click();
    await page.getByRole('row', { name: USER }).getByText('disabled').waitFor();
    const refused = await fetch(`${url}/api/v1/session`, {
      headers: { Authorization: `Bearer ${personal}` },
    });
    assert.equal(refused.status, 401);
  });

  test('a guest token is revoked, and an unreachable connection is not saved', async (t) => {
    await api('POST', `/dashboards/${DASHBOARD}/guests`, { role: ROLE, sites: ['https://intranet.example'] });
    const page = await open('/admin/guests');
    const revoke = button(page, `Revoke the token of ${DASHBOARD}`);
    await revoke.waitFor();
    await checkAccessibility(page, 'admin-guests');
    await revoke.click();
    await button(page.getByRole('dialog'), 'Revoke').click();
    await revoke.waitFor({ state: 'detached' });

    const notADatabase = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    t.after(() => notADatabase.close());
    await once(notADatabase, 'listening');
    await tab(page, 'Connections');
    await button(page, 'New connection').click();
    const fields = {
      Name: 'admin_test',
      Host: '127.0.0.1',
      Port: `${notADatabase.address().port}`,
      Database: 'crm',
      'Database user': 'reader',
      Password: 'open-sesame',
    };
    for (const [label, value] of Object.entries(fields))
      await page.getByLabel(label, { exact: true }).fill(value);
    await button(page, 'Save').click();
    await page.getByText(/the connection admin_test cannot be read/).waitFor();
    await checkAccessibility(page, 'admin-connection');
    assert.ok(!(await api('GET', '/connections')).some(({ name }) => name === 'admin_test'));
  });

  test('the form of a catalog or bucket shows why the server refuses it', async () => {
    const page = await open('/admin/connections');
    const field = (label) => page.getByLabel(label, { exact: true });
    await button(page, 'New connection').click();
    await field('Name').fill('admin_test');
    await field('Type').selectOption('Iceberg');
    await field('Authentication').selectOption('OAuth2');
    await field('Catalog URL').fill(`http://127.0.0.1:${new URL(url).port || 80}/iceberg`);
    await field('Client ID').fill('reader');
    await field('Client secret').fill('open-sesame');
    await checkAccessibility(page, 'admin-connection-catalog');
    await screenshot(page, 'admin-connection-catalog');
    await button(page, 'Save').click();
    await page.getByText(/catalog.uri does not use TLS/).waitFor();

    await field('Type').selectOption('Bucket');
    await field('Location').fill('abfss://raw');
    await field('Account key').fill('open-sesame');
    assert.equal(await field('Secret access key').count(), 0);
    await button(page, 'Test').click();
    await page.getByText(/not a valid S3 or Azure URL/).waitFor();
    await screenshot(page, 'admin-connection-bucket');
  });
});
