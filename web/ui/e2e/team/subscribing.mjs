// Steps that subscribe a user to a dashboard and receive the report, all through the web app.
import assert from 'node:assert/strict';
import { receivingMail } from './mailbox.mjs';

const button = (place, name) => place.getByRole('button', { name, exact: true });

/** Adds a Weir user in an open report form, and returns the row that says whether the user receives it. */
export async function addUser(form, user) {
  await form.getByLabel('Add a user or an email address').fill(user);
  const suggestions = form.getByRole('group', { name: 'Suggestions' }).getByRole('button');
  await suggestions.filter({ hasText: user }).first().click();
  return form.getByRole('listitem').filter({ has: button(form.page(), `Remove ${user}`) });
}

/** Saves an open form for a new report, and opens the report's page. */
export async function saveAndOpen(form) {
  const page = form.page();
  await button(form, 'Save').click();
  await page.getByRole('dialog', { name: 'Saved' }).getByRole('link').click();
  await button(page, 'Send now').waitFor();
}

/**
 * Subscribes a user to the PDF of the dashboard that `page` shows, and leaves `page` on the report's page.
 * The user needs an email address and access to the dashboard.
 */
export async function subscribeToPdf(page, user) {
  await button(page, 'Subscribe').click();
  const form = page.getByRole('dialog', { name: 'Subscribe' });
  await form.getByLabel('Format').selectOption('PDF');
  const note = (await addUser(form, user)).locator('.sm');
  assert.equal(await note.innerText(), 'Gets only the rows that this user may see');
  await saveAndOpen(form);
}

/** Sends the report that `page` shows, and returns its outcome, such as `sent Sent to 1 recipient.` */
export async function sendNow(page) {
  await button(page, 'Send now').click();
  const dialog = page.getByRole('dialog', { name: 'Send now' });
  await button(dialog, 'Send').click();
  const status = dialog.getByRole('status').filter({ has: page.locator('.tag') });
  const outcome = await status.textContent();
  await button(dialog, 'Close').click();
  return outcome;
}

/** Sends the report that `page` shows, and returns the bytes of the PDF that is delivered to `address`. */
export async function receivePdf(page, address) {
  const messages = await receivingMail(async () => assert.match(await sendNow(page), /^sent /));
  const pdf = messages.find(({ to }) => to === address)?.attachment;
  assert.equal(pdf?.subarray(0, 5).toString(), '%PDF-', `no PDF for ${address}`);
  return pdf;
}
