// Steps of an administrator who gives a colleague access, without SQL. Each takes a signed-in page.
import { eventually, url } from '../browser.mjs';

/**
 * Creates a role that may read `tables` (as `namespace.table`). `filter` is `{ table, column, values }`: the
 * role sees the rows of that table whose column has one of the values. Ends on the role's page.
 */
export async function createRole(page, { name, tables, filter }) {
  await page.goto(`${url}/admin/roles`);
  await page.getByRole('link', { name: 'New role' }).click();
  await page.getByLabel('Role name').fill(name);
  for (const [i, table] of tables.entries()) {
    await page.getByRole('button', { name: 'Add grant' }).click();
    const grant = page.getByRole('region', { name: `Grant ${i + 1}`, exact: true });
    await grant.getByLabel('Table or namespace').selectOption({ value: table });
    if (filter?.table !== table) continue;
    await grant.getByRole('button', { name: 'Add condition' }).click();
    await grant.getByLabel('Column', { exact: true }).selectOption(filter.column);
    for (const value of filter.values) {
      await grant.getByLabel('Value', { exact: true }).fill(value);
      await page.keyboard.press('Enter');
    }
  }
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.waitForURL(`${url}/admin/roles/${name}`);
}

/** Creates a user with roles and returns the invitation link. `inspect` is called with each dialog open. */
export async function invite(page, { name, displayName, email, roles }, inspect = () => {}) {
  await page.goto(`${url}/admin/users`);
  await page.getByRole('button', { name: 'Invite user' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Full name').fill(displayName);
  await dialog.getByLabel('Email').fill(email);
  await dialog.getByLabel('User name').fill(name);
  for (const role of roles) await dialog.getByRole('checkbox', { name: role, exact: true }).check();
  await inspect('invite');
  await dialog.getByRole('button', { name: 'Create user' }).click();
  await dialog.getByRole('button', { name: 'Create link' }).click();
  const link = await dialog.getByLabel('Invitation link').inputValue();
  await inspect('link');
  await dialog.getByRole('button', { name: 'Close' }).click();
  return link;
}

/**
 * Accepts an invitation in a page of another browser context, as from `open(null, { signedIn: false })`.
 * Returns the colleague's token, and ends signed in on the home page.
 */
export async function acceptInvitation(page, link, inspect = () => {}) {
  await page.goto(link);
  await page.getByRole('button', { name: 'Accept invitation' }).click();
  const token = await page.getByLabel('Your sign-in token').inputValue();
  await inspect('accepted');
  await page.getByRole('button', { name: 'Continue to Weir' }).click();
  await page.waitForURL(`${url}/`);
  return token;
}

/**
 * Filters the audit page by user, and optionally by the text of the action and the object. Waits for an entry,
 * and returns the entries as `{ user, action, object, outcome }`, newest first.
 */
export async function findAuditEntries(page, { user, action = '', object = '' }) {
  await page.goto(`${url}/admin/audit`);
  const filters = page.getByRole('form', { name: 'Filters' });
  await filters.getByLabel('User').fill(user);
  await filters.getByLabel('Action contains').fill(action);
  await filters.getByLabel('Object contains').fill(object);
  // Another server may still be buffering an entry, so the search is repeated.
  const search = async () => {
    await filters.getByRole('button', { name: 'Search' }).click();
    await page.waitForURL(/user=/);
    await page.getByText(/matching record/).waitFor();
    return page
      .getByRole('region', { name: 'Audit entries' })
      .locator('tbody tr')
      .evaluateAll((rows) =>
        rows.map(({ cells }) => {
          const [, user, action, object, outcome] = [...cells].map((cell) => cell.textContent);
          return { user, action, object, outcome };
        }),
      );
  };
  return eventually(search, (entries) => entries.length > 0 && entries.every((entry) => entry.user === user));
}
