// Steps that share content through the browser.

/** Opens the sharing dialog of the dashboard or notebook on the page, and returns it. */
export async function openSharing(page) {
  await page.getByRole('button', { name: /^(Dashboard|Notebook) menu$/ }).click();
  await page.getByRole('menuitem', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await dialog.getByRole('list', { name: 'People and roles with access' }).waitFor();
  return dialog;
}

/** Performs an action in the sharing dialog, and waits until the server has stored it. */
export async function saved(page, action) {
  const [response] = await Promise.all([
    page.waitForResponse((each) => each.request().method() === 'PUT' && each.url().includes('/sharing/')),
    action(),
  ]);
  if (!response.ok()) throw new Error(`Sharing was refused: ${await response.text()}`);
  await page.locator('.share-body[aria-busy="false"]').waitFor();
}

/**
 * Shares the dashboard on the page with a user, given by user name, and closes the dialog. Returns the
 * dialog's warnings about recipients, such as missing access to a table.
 */
export async function shareDashboard(page, user, { edit = false } = {}) {
  const dialog = await openSharing(page);
  await dialog.getByRole('combobox', { name: 'Add people or roles' }).fill(user);
  const options = dialog.getByRole('listbox').getByRole('option');
  await saved(page, () => options.filter({ hasText: user }).first().click());
  if (edit) await saved(page, () => dialog.getByLabel(`Permission of ${user}`).selectOption('edit'));
  const warnings = await dialog.locator('.grant-warning').allTextContents();
  await dialog.getByRole('button', { name: 'Close' }).click();
  return warnings;
}
