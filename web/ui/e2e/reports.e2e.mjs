import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, eventually, token, url } from './browser.mjs';
import { addUser, saveAndOpen, sendNow } from './team/subscribing.mjs';

const name = `reported${Date.now()}`;

async function api(method, path, body) {
  const response = await fetch(`${url}/api/v1/${path}`, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  const text = await response.text();
  assert.ok(response.ok || method === 'DELETE', `${method} ${path}: ${text}`);
  return text && JSON.parse(text);
}

const put = (kind, spec) =>
  api('PUT', `${kind.toLowerCase()}s/${name}`, {
    apiVersion: 'weir.dev/v1alpha1',
    kind,
    metadata: { name },
    spec: { warehouseRef: { name: 'local' }, title: name, ...spec },
  });

async function sql(statement) {
  const { id } = await api('POST', 'queries', { sql: statement });
  const status = await eventually(
    () => api('GET', `queries/${id}?wait=20`),
    ({ state }) => /SUCCEEDED|FAILED/.test(state),
  );
  assert.equal(status.state, 'SUCCEEDED', status.error?.message);
  return (await api('GET', `queries/${id}/rows`)).rows;
}

const button = (place, label) => place.getByRole('button', { name: label, exact: true });
const select = (place, label) => place.getByRole('combobox', { name: label, exact: true });

async function downloaded(page, start) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  return readFileSync(await file.path(), 'utf8')
    .trim()
    .split(/\r?\n/)
    .slice(1);
}

describe('reports and scheduled notebooks', () => {
  const open = browserForTests();
  before(async () => {
    await sql(
      `CREATE TABLE ${name} AS SELECT * FROM (VALUES ('Portland, OR', 30), ('Portland', 7), ('O''Hare', 5)) t(city, late)`,
    );
    await api('POST', 'users', { name, email: `${name}@example.com` });
  });
  after(async () => {
    for (const path of ['reports', 'notebooks', 'dashboards', 'users'])
      await api('DELETE', `${path}/${name}`);
    await api('DELETE', `dashboards/${name}-cells`);
    await sql(`DROP TABLE IF EXISTS ${name}`);
  });

  test('an alert on a chart is created, edited, sent and unsubscribed from', async () => {
    await put('Dashboard', {
      filters: [{ name: 'city', title: 'City', type: 'Values', targets: [{ table: name, column: 'city' }] }],
      charts: [
        { name: 'late', title: 'Late by city', type: 'Table', sql: `SELECT * FROM ${name} ORDER BY late` },
      ],
    });
    const stored = async () => (await api('GET', `reports/${name}`)).resource;
    const page = await open(`/d/${name}?f.city=Portland,+OR`);
    await button(page, 'Subscribe').click();
    const form = page.getByRole('dialog', { name: 'Subscribe' });
    await select(form, 'Charts').selectOption('Late by city');
    await select(form, 'Format').selectOption('CSV');
    await form.getByRole('button', { name: /^City/ }).click();
    await form.getByRole('checkbox', { name: /^O'Hare/ }).check();
    await page.keyboard.press('Escape');
    await (await addUser(form, name)).getByText('Gets only the rows').waitFor();
    await button(form, 'File in the bucket').click();
    await form.getByLabel('Path in the bucket').fill(`reports/${name}`);
    await select(form, 'Frequency').selectOption('Every month');
    await form.getByLabel('Time', { exact: true }).fill('07:30');
    await form.getByText(/Next runs: \w+,? 1 \w+, 07:30.*Europe\/Berlin/).waitFor();
    await form.getByLabel('Send only when a value meets a condition').check();
    await form.getByText('The values now range from 5 to 30.').waitFor();
    await form.getByLabel('Threshold').fill('20');
    const { mailConfigured } = await api('GET', 'reporting/settings');
    await form.getByText('Email is not configured').waitFor({ state: mailConfigured ? 'hidden' : 'visible' });
    await page.keyboard.press('Escape');
    await form.getByText('You have unsaved changes.').waitFor();
    await checkAccessibility(page, 'report-form');
    await saveAndOpen(form);
    const { spec } = await stored();
    assert.deepEqual(spec.schedule, { cron: '30 7 1 * *', timeZone: 'Europe/Berlin' });
    assert.deepEqual([spec.condition.chart, spec.condition.column], ['late', 'late']);
    assert.deepEqual(await downloaded(page, () => button(page, 'Preview').click()), [
      "O'Hare,5",
      '"Portland, OR",30',
    ]);

    // The subscriber sees the subscription, but not the report.
    const reader = await open(null, { signedIn: false });
    const own = await api('POST', 'tokens', { user: name });
    await reader.request.post(`${url}/api/v1/session`, { data: { token: own.token } });
    await reader.goto(`${url}/reports/${name}`);
    await button(reader, 'Unsubscribe').click();
    await button(reader, 'Subscribe again').waitFor();
    await checkAccessibility(reader, 'subscriptions');
    await reader.close();
    assert.equal(await sendNow(page), 'sent Sent to 1 recipient.');

    // A concurrent change, and the fields that the form does not show, survive an edit.
    await button(page, 'Edit').click();
    const edit = page.getByRole('dialog', { name: 'Edit alert' });
    await edit.getByText('Unsubscribed.').waitFor();
    await edit.getByLabel('Threshold').fill('25');
    const theirs = await stored();
    theirs.metadata.labels = { team: 'ops' };
    theirs.spec.recipients[0].mail.subject = 'Look';
    await api('PUT', `reports/${name}`, theirs);
    await button(edit, 'Save').click();
    await edit.getByText('changed while you were editing').waitFor();
    await button(edit, 'Save my changes').click();
    await page.getByText('“late” in “Late by city” is above 25.').waitFor();
    await button(page, 'Pause').click();
    await button(page, 'Resume').waitFor();
    const merged = await stored();
    assert.deepEqual(merged.metadata.labels, { team: 'ops' });
    assert.deepEqual(merged.spec, {
      ...theirs.spec,
      suspend: true,
      condition: { ...spec.condition, threshold: 25 },
    });
    await checkAccessibility(page, 'report');

    await api('DELETE', `dashboards/${name}`);
    await button(page, 'Preview').click();
    await page.locator('.page-body > [role=alert]').getByText('was deleted').first().waitFor();
    await button(page, 'Report menu').click();
    await page.getByRole('menuitem', { name: 'YAML' }).click();
    assert.match(
      await page.getByRole('textbox', { name: 'The report as YAML' }).inputValue(),
      /threshold: 25/,
    );
    await page.keyboard.press('Escape');
    await button(page, 'Report menu').click();
    await page.getByRole('menuitem', { name: 'Move to trash' }).click();
    await page.waitForURL(`${url}/reports`);
  });

  test('a notebook reruns only its queries, shares its results and runs on a trigger', async () => {
    await put('Notebook', {
      parameters: [{ name: 'city', type: 'Text', optionsSql: `SELECT city FROM ${name} ORDER BY 1` }],
      cells: [
        { name: 'chosen', type: 'Query', sql: `SELECT * FROM ${name} WHERE city = $city` },
        { name: 'doubled', type: 'Query', sql: 'SELECT city, late * 2 AS twice FROM chosen' },
        { name: 'erase', type: 'Query', sql: `DELETE FROM ${name} WHERE city = $city` },
        { name: 'broken', type: 'Query', sql: `SELECT nothing FROM ${name}` },
      ],
    });
    const page = await open(`/n/${name}`);
    await page.getByLabel('Notebook title').waitFor();
    const doubled = page.getByRole('article', { name: 'doubled' });
    await select(page, '$city').selectOption("O'Hare");
    await doubled.getByRole('cell', { name: '10', exact: true }).waitFor();
    await page.getByText(/Not run automatically.*: erase\.$/).waitFor();
    assert.deepEqual(await sql(`SELECT count(*) FROM ${name}`), [[3]]);

    const reuse = async (item) => {
      await button(doubled, 'Download or reuse doubled').click();
      await page.getByRole('menuitem', { name: item }).click();
    };
    assert.deepEqual(await downloaded(page, () => reuse('Download as CSV')), ["O'Hare,10"]);
    await reuse('Add to dashboard');
    const add = page.getByRole('dialog', { name: 'Add to dashboard' });
    await add.getByLabel('Title', { exact: true }).fill(`${name} cells`);
    await add.getByText('the current value of $city').waitFor();
    await checkAccessibility(page, 'notebook-add');
    await button(add, 'Add').click();
    await button(add, 'Close').click();
    const copy = await api('POST', `dashboards/${name}-cells/charts/doubled/data`, {});
    assert.deepEqual(copy.rows, [["O'Hare", 10]]);

    await button(page, 'Schedule').click();
    const schedule = page.getByRole('dialog', { name: 'Schedule' });
    await select(schedule, 'Frequency').selectOption('When a table changes');
    await select(schedule, 'Run when one of these tables changes').selectOption(`default.${name}`);
    await button(schedule, 'Save').click();
    await button(page, 'Scheduled run failed').click();
    await schedule
      .getByRole('cell', { name: /Cell "broken"/ })
      .first()
      .waitFor();
    await checkAccessibility(page, 'notebook-schedule');
    await button(schedule, 'Remove schedule').click();

    await button(page, 'Subscribe').click();
    await select(page.getByRole('dialog', { name: 'Subscribe' }), '$city')
      .getByText("O'Hare")
      .waitFor({ state: 'attached' });
    assert.equal(
      await select(page.getByRole('dialog', { name: 'Subscribe' }), '$city').inputValue(),
      "O'Hare",
    );
    assert.deepEqual(page.problems, []);
  });
});
