import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, screenshot, token, url } from './browser.mjs';
import { openSharing, saved, shareDashboard } from './team/sharing.mjs';

const id = Date.now().toString(36);
const [owner, reader, role, slug] = ['olga', 'ravi', 'loaders', 'plans'].map((name) => `${name}${id}`);
const title = `Plans ${id}`;
const tokens = {};

const request = (method, path, { as = token, body } = {}) =>
  fetch(`${url}/api/v1/${path}`, {
    method,
    headers: { Authorization: `Bearer ${as}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
const json = async (...call) => (await request(...call)).json();
const statusFor = async (user) => (await request('GET', `dashboards/${slug}`, { as: tokens[user] })).status;

async function sql(statement) {
  const query = await json('POST', 'queries', { body: { sql: statement } });
  const { state, error } = await json('GET', `queries/${query.id}?wait=30`);
  assert.equal(state, 'SUCCEEDED', error?.message);
}

/** Imports a dashboard whose file asks for it to be visible to everyone. */
async function importDashboard(page, statement) {
  const resource = {
    apiVersion: 'weir.dev/v1alpha1',
    kind: 'Dashboard',
    metadata: { name: slug },
    spec: {
      title,
      warehouseRef: { name: 'local' },
      visibility: 'Everyone',
      charts: [{ name: 'total', type: 'BigNumber', sql: statement, encoding: { value: 'n' } }],
    },
  };
  await page.getByRole('link', { name: 'Dashboards', exact: true }).first().click();
  const buffer = Buffer.from(JSON.stringify(resource));
  await page.getByLabel('Dashboard file').setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer });
}

describe('working with others', () => {
  const open = browserForTests();
  async function enter(user) {
    const page = await open(null, { signedIn: false });
    await page.context().request.post(`${url}/api/v1/session`, { data: { token: tokens[user] } });
    await page.goto(url);
    return page;
  }

  before(async () => {
    await sql(`CREATE ROLE ${role}`);
    await sql(`GRANT SELECT, INSERT ON flights TO ROLE ${role}`);
    for (const user of [owner, reader]) {
      await sql(`CREATE USER ${user}`);
      tokens[user] = (await json('POST', 'tokens', { body: { user } })).token;
    }
    await sql(`GRANT ROLE ${role} TO USER ${owner}`);
  });
  after(async () => {
    for (const kind of ['dashboards', 'notebooks'])
      for (const each of await json('GET', kind))
        if ([owner, reader].includes(each.owner)) await request('DELETE', `${kind}/${each.slug}`);
    for (const statement of [`USER ${owner}`, `USER ${reader}`, `ROLE ${role}`])
      await sql(`DROP ${statement}`);
  });

  test('content is private, then shared, moved to the trash and restored', async () => {
    const page = await enter(owner);
    await page.getByRole('heading', { name: `Welcome, ${owner}` }).waitFor();
    await page.getByRole('link', { name: /^Upload/ }).waitFor();
    await checkAccessibility(page, 'home-first-visit');
    await importDashboard(page, 'SELECT count(*) AS n FROM flights');
    await page.waitForURL(`**/d/${slug}`);
    assert.equal(await statusFor(reader), 404);

    // The same name is available to a user who cannot see the first dashboard.
    const other = await enter(reader);
    await other.getByText('Ask an administrator to add you to a role.').waitFor();
    assert.equal(await other.getByRole('link', { name: /^(Upload|New chart)/ }).count(), 0);
    await importDashboard(other, 'SELECT 1 AS n');
    await other.waitForURL(`**/d/${slug}-2`);

    const warnings = await shareDashboard(page, reader, { edit: true });
    assert.match(warnings.join(), new RegExp(`${reader} cannot read default.flights`));
    await other.getByRole('link', { name: 'Home' }).first().click();
    await other.getByRole('region', { name: 'Shared with me' }).getByText(owner).waitFor();
    await screenshot(other, 'home-shared');

    await page.getByRole('button', { name: 'Dashboard menu' }).click();
    await page.getByRole('menuitem', { name: 'Move to trash' }).click();
    // The toast does not expire under the pointer.
    await page.getByText(`“${title}” was moved to the trash.`).hover();
    assert.equal(await statusFor(reader), 404);
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('link', { name: 'Open', exact: true }).click();
    assert.equal(await statusFor(reader), 200);

    // A role is added by keyboard. Without any grant, the dashboard is private again.
    const dialog = await openSharing(page);
    await dialog.getByRole('combobox', { name: 'Add people or roles' }).fill(role);
    await dialog.getByRole('option', { name: `${role} role` }).waitFor();
    await checkAccessibility(page, 'share');
    await saved(page, () => page.keyboard.press('Enter'));
    await saved(page, () => dialog.getByRole('button', { name: `Remove the role ${role}` }).click());
    await saved(page, () => dialog.getByRole('button', { name: `Remove ${reader}` }).click());
    assert.equal(await statusFor(reader), 404);
    await saved(page, () => dialog.getByRole('radio', { name: /^Everyone/ }).click());
    assert.equal(await statusFor(reader), 200);
    await page.keyboard.press('Escape');

    const trash = (name) => request('POST', 'trash', { body: { kind: 'dashboard', slug: name } });
    const { resource } = await json('GET', `dashboards/${slug}`);
    await trash(slug);
    await request('PUT', `dashboards/${slug}`, { as: tokens[owner], body: resource });
    await page.getByRole('link', { name: 'Trash' }).first().click();
    await page.getByText('30 days left').waitFor();
    await page.getByRole('button', { name: `Restore ${title}` }).click();
    await page.getByText(`with a new link, ${slug}-restored`).hover();
    await page.getByRole('button', { name: 'Dismiss', exact: true }).click();
    await page.getByText('The trash is empty.').waitFor();
    await trash(slug);
    await page.getByRole('link', { name: 'Home' }).first().click();
    await page.getByRole('region', { name: 'Recent' }).getByText(title).first().waitFor();
    await page.goBack();
    await page.getByText('30 days left').waitFor();
    await checkAccessibility(page, 'trash');
    await page.getByRole('button', { name: `Delete permanently ${title}` }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByText('The trash is empty.').waitFor();

    // A notebook that is created on the home page is private too.
    await page.getByRole('link', { name: 'Home' }).first().click();
    await page.getByRole('button', { name: /^New notebook/ }).click();
    await openSharing(page);
    assert.equal(await dialog.getByRole('radio', { name: /^Private/ }).isChecked(), true);
    const path = new URL(page.url()).pathname.replace('/n/', 'notebooks/');
    assert.equal((await request('GET', path, { as: tokens[reader] })).status, 404);

    // Uploads offer only the destinations that the user may write to.
    await page.goBack();
    await page.getByRole('link', { name: /^Upload/ }).click();
    await page.getByRole('button', { name: 'Choose files' }).waitFor();
    await checkAccessibility(page, 'upload-start');
    const buffer = Buffer.from('[{"origin": "ORD"}]');
    await page.getByLabel('File to load').setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer });
    await page.getByRole('button', { name: 'More options' }).waitFor();
    const tables = page.getByRole('combobox', { name: 'Table', exact: true }).getByRole('option');
    assert.deepEqual(await tables.allTextContents(), ['flights']);

    await other.getByRole('link', { name: 'Catalog', exact: true }).first().click();
    await other.getByRole('link', { name: 'Load a file' }).click();
    await other.getByRole('heading', { name: 'You cannot upload files' }).waitFor();
    assert.equal(await other.getByLabel('File to load').count(), 0);
    await sql(`GRANT CREATE ON NAMESPACE "default" TO ROLE ${role}`);
    assert.deepEqual((await json('GET', 'upload-targets', { as: tokens[owner] })).namespaces, ['default']);
  });
});
