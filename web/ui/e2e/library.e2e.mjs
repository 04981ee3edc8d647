import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { allRendered, browserForTests, screenshot, url } from './browser.mjs';

async function choose(page, menu, item) {
  await page.getByRole('button', { name: menu }).click();
  await page.getByRole('menuitem', { name: item }).click();
  return page.getByRole('dialog');
}

async function search(page, text) {
  await page.getByRole('button', { name: /^Search or jump to/ }).click();
  await page.getByRole('dialog').getByRole('combobox').fill(text);
  return page.getByRole('listbox', { name: 'Results' }).getByRole('option');
}

describe('the first steps of an administrator', () => {
  const open = browserForTests();

  test('sample data is generated, certified, listed and removed', async () => {
    const page = await open('/?start');
    await page.getByRole('button', { name: 'Try sample data' }).waitFor();
    await checkAccessibility(page, 'home-offers');
    await page.getByRole('button', { name: 'Try sample data' }).click();
    await page.waitForURL('**/d/sample-sales');
    await allRendered(page);
    await page.getByText('17,199').waitFor();
    assert.equal(await page.locator('.error-note').count(), 0);
    await screenshot(page, 'sample-dashboard');

    const title = `Sample tour ${Date.now()}`;
    await page.goto(`${url}/catalog/sample/sales`);
    let dialog = await choose(page, 'More actions', 'Add to list');
    await dialog.getByLabel('New list').fill(title);
    await page.keyboard.press('Enter');
    await dialog.getByRole('checkbox', { name: title, checked: true }).waitFor();

    await page.goto(`${url}/catalog/sample/stores`);
    dialog = await choose(page, 'More actions', 'Certify');
    await dialog.getByLabel('Note').fill('Checked <b>twice</b>');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Certified', exact: true }).click();
    await page.getByText('Checked <b>twice</b>').waitFor();
    dialog = await choose(page, 'More actions', 'Add to list');
    await Promise.all([
      page.waitForResponse(/\/items\//),
      dialog.getByRole('checkbox', { name: title }).check(),
    ]);
    await dialog.getByRole('button', { name: 'Close' }).click();
    await (await search(page, 'sample.stores'))
      .first()
      .getByRole('img', { name: /^Certified by admin/ })
      .waitFor();
    await page.keyboard.press('Escape');

    await page.getByRole('link', { name: 'Lists' }).click();
    await page.getByRole('link', { name: title }).click();
    await page.getByRole('button', { name: 'Move sample.stores up' }).click();
    await page
      .getByRole('list', { name: 'Items' })
      .getByRole('listitem')
      .first()
      .getByText('sample.stores')
      .waitFor();
    await checkAccessibility(page, 'list');

    await page.getByRole('link', { name: 'Home' }).click();
    await page.getByRole('button', { name: 'Remove sample data' }).click();
    await page.getByRole('button', { name: 'Remove', exact: true }).click();
    await page.getByRole('button', { name: 'Remove sample data' }).waitFor({ state: 'detached' });
    await page.goBack();
    await page.getByText('Hidden: 2 items').waitFor();
    dialog = await choose(page, 'List menu', 'Delete');
    await dialog.getByRole('button', { name: /^Delete/ }).click();
    await page.waitForURL(`${url}/lists`);
    assert.deepEqual(page.problems, []);
    const { items } = await (await page.request.get(`${url}/api/v1/trash`)).json();
    for (const { id } of items.filter((item) => item.title.startsWith('Sample sales')))
      await page.request.delete(`${url}/api/v1/trash/${id}`, { headers: { 'X-Weir-Request': '1' } });
  });

  test('search finds the action that invites a user', async () => {
    const page = await open('/');
    await (await search(page, 'invite')).first().getByText('Invite user').waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'Invite a user' }).waitFor();
    await page.waitForURL(`${url}/admin/users`);
  });
});
