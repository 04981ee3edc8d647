import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, token, url } from './browser.mjs';

const name = `filed${Date.now().toString(36)}`;
const sharing = `folders/sharing?path=${name}`;
const request = (method, path, body) =>
  fetch(`${url}/api/v1/${path}`, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
const stored = async () => (await request('GET', sharing)).json();

describe('folders', () => {
  const open = browserForTests();
  before(async () => assert.ok((await request('PUT', `roles/${name}`, { members: [], grants: [] })).ok));
  after(async () => {
    await request('DELETE', sharing);
    await request('DELETE', `roles/${name}`);
  });

  test('a grant list is added, inherited and removed', async () => {
    const page = await open('/n');
    await page.getByRole('button', { name: 'Folder access' }).click();
    const dialog = page.getByRole('dialog', { name: 'Folder access' });
    const path = dialog.getByLabel('Folder (use / to nest)');
    const saved = (action) =>
      Promise.all([
        page.waitForResponse((each) => each.request().method() !== 'GET' && each.url().includes('/folders/')),
        action(),
      ]);

    await path.fill(name);
    await saved(() => dialog.getByRole('button', { name: 'Add grant list' }).click());
    await dialog.getByRole('combobox', { name: 'Add people or roles' }).fill(name);
    await dialog.getByRole('option').filter({ hasText: name }).first().click();
    await saved(() => dialog.getByRole('button', { name: 'Confirm' }).click());
    await saved(() => dialog.getByLabel(`Permission of the role ${name}`).selectOption('edit'));
    assert.equal((await stored()).lists[0].recipients[0].grant.editor, true);
    await checkAccessibility(page, 'folder-access');

    await path.fill(`${name}/inner`);
    await dialog
      .getByRole('region', { name: `Inherited from ${name}` })
      .getByText('can edit')
      .waitFor();

    await path.fill(name);
    await dialog.getByRole('button', { name: 'Remove grant list' }).click();
    await saved(() => dialog.getByRole('button', { name: 'Confirm' }).click());
    assert.equal((await stored()).restricted, false);
  });
});
