// A colleague's way into Weir by email. The warehouse must have a mail server; see mailbox.mjs.
import assert from 'node:assert/strict';
import { checkAccessibility } from '../axe.mjs';
import { eventually, url } from '../browser.mjs';
import { invite } from './inviting.mjs';
import { receivingMail } from './mailbox.mjs';

/** Invites a user in the page `admin`. The user then signs in with a requested link in the page `visitor`. */
export async function signInByEmail(admin, visitor, name) {
  const email = `${name}@example.com`;
  const user = { name, displayName: name, email, roles: [] };
  const messages = await receivingMail(async (received) => {
    const invitation = await invite(
      admin,
      user,
      (dialog) => dialog === 'link' && admin.getByText(`emailed to ${email}`).waitFor(),
    );
    assert.ok(received[0].source.includes(new URL(invitation).hash));
    await visitor.goto(`${url}/login`);
    await visitor.getByLabel('Email address').fill(email);
    await visitor.getByRole('button', { name: 'Email me a link' }).click();
    await visitor.getByText('a link is on its way').waitFor();
    await checkAccessibility(visitor, 'login-by-email');
    await eventually(
      () => received.length,
      (count) => count === 2,
    );
  });
  assert.deepEqual(
    messages.map(({ to }) => to),
    [email, email],
  );
  const link = url + /\/sign-in#\S+/.exec(messages[1].source)[0];

  await visitor.goto(link);
  await visitor.getByText('This link signs you in as').waitFor();
  await checkAccessibility(visitor, 'sign-in-link');
  // Opening the link, as a mail scanner does, must not use it up.
  await visitor.reload();
  await visitor.getByRole('button', { name: 'Sign in' }).click();
  await visitor.getByRole('heading', { name: `Welcome, ${name}` }).waitFor();
  await visitor.getByRole('button', { name: /^Search or jump to/ }).click();
  await visitor.getByRole('combobox').fill('invite');
  await visitor.getByText('No results for').waitFor();
  await visitor.goto(link);
  await visitor.getByText('This sign-in link has already been used.').waitFor();
}
