import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, url } from './browser.mjs';
import { api, button, select, sql } from './team/modelling.mjs';
import { openSharing } from './team/sharing.mjs';

const id = `m${Date.now().toString(36)}`;
const json = async (...request) => (await api(...request)).json();
const dashboard = {
  apiVersion: 'weir.dev/v1alpha1',
  kind: 'Dashboard',
  metadata: { name: id },
  spec: {
    warehouseRef: { name: 'local' },
    title: id,
    visibility: 'Private',
    grants: [{ user: id, privileges: ['Select'] }],
    charts: [
      {
        name: 'rows',
        type: 'Table',
        structuredQuery: { model: id, measures: [{ measure: 'sum_freight' }] },
      },
      { name: 'typed', type: 'Table', sql: `SELECT MEASURE(sum_freight) FROM MODEL('${id}')` },
    ],
  },
};

describe('a model', () => {
  const open = browserForTests();
  before(async () => {
    for (const statement of [
      `CREATE SCHEMA ${id}`,
      `CREATE TABLE ${id}.customers AS SELECT 1 AS customerID, 'Aix' AS town`,
      `CREATE TABLE ${id}.orders AS SELECT 1 AS orderID, 1 AS customerID, 731 AS freight`,
      `CREATE TABLE ${id}.order_details AS SELECT 1 AS orderID, range AS quantity FROM range(3)`,
      `CREATE ROLE ${id}`,
      `CREATE USER ${id}`,
      `GRANT SELECT ON NAMESPACE ${id} TO ROLE ${id}`,
      `GRANT ROLE ${id} TO USER ${id}`,
    ])
      await sql(statement);
  });
  after(async () => {
    await api(`dashboards/${id}`, 'DELETE');
    await api(`models/${id}?force=true`, 'DELETE');
    for (const object of [`SCHEMA ${id} CASCADE`, `USER ${id}`, `ROLE ${id}`]) await sql(`DROP ${object}`);
  });

  test('gets its joins and labels, takes its charts along in a rename, and is shared with them', async () => {
    const page = await open(`/new-model?table=${id}.order_details`);
    const measure = page.getByRole('group', { name: 'Measure 1' });
    await page.getByRole('textbox', { name: 'Title', exact: true }).fill(id);
    await button(page, 'Join all 2 related tables').click();
    await button(page, 'Add a measure').click();
    await select(measure, 'Column', 'order.freight');
    await measure.getByRole('textbox', { name: 'Name' }).fill('sum_freight');
    await page.getByRole('searchbox', { name: 'Find a field' }).fill('town');
    await page.getByLabel('Label of customer.town').fill('City');
    await checkAccessibility(page, 'model-fields');
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/models/${id}`);
    await page.getByText(`FROM MODEL('${id}')`).waitFor();
    const { resource } = await json(`models/${id}`);
    assert.deepEqual(resource.spec.fields, [{ name: 'customer.town', title: 'City' }]);

    assert.ok((await api(`dashboards/${id}`, 'PUT', dashboard)).ok);
    await measure.getByRole('textbox', { name: 'Name' }).fill('shipping');
    await page.keyboard.press('Enter');
    await page.getByText(`Saving updates the dashboard '${id}' (chart 'rows').`).waitFor();
    await button(page, 'Save').click();
    await page.getByRole('dialog').getByText("(chart 'typed'), whose hand-written SQL").waitFor();
    await button(page, 'Save anyway').click();
    await button(page, 'Saved').waitFor();

    const viewer = await open(null, { signedIn: false });
    const { token } = await json('tokens', 'POST', { user: id });
    await viewer.context().request.post(`${url}/api/v1/session`, { data: { token } });
    await viewer.goto(`${url}/d/${id}`);
    await viewer.locator('[data-chart="rows"]').getByText('731').waitFor();
    await button(viewer, 'Dashboard menu').click();
    await viewer.getByRole('menuitem', { name: /^Duplicate.*not shared with you/, disabled: true }).waitFor();

    await page.goto(`${url}/d/${id}`);
    const dialog = await openSharing(page);
    await dialog.getByText(`${id} cannot open the model`).waitFor();
    await checkAccessibility(page, 'share-models');
    await button(dialog, `Share the model ${id}`).click();
    await dialog.getByText('is now shared').waitFor();
    const models = await viewer.context().request.get(`${url}/api/v1/models`);
    assert.ok((await models.json()).some(({ slug }) => slug === id));
  });
});
