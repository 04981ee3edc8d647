import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, token, url } from './browser.mjs';

describe('a draft of managed content', () => {
  const open = browserForTests();

  for (const [kind, list, title] of [
    ['dashboard', '/d', 'Dashboard title'],
    ['notebook', '/n', 'Notebook title'],
  ]) {
    test(`becomes a patch of one line of a ${kind}`, async (t) => {
      const source = fileURLToPath(new URL(`../../../examples/flights/${kind}.yaml`, import.meta.url));
      const page = await open(`${list}/${(await readFile(source, 'utf8')).match(/name: ([\w-]+)/)[1]}`);
      await page.getByRole('button', { name: 'Edit as draft' }).click();
      await page.waitForURL(/-draft-/);
      const draft = `${url}/api/v1/${kind}s/${new URL(page.url()).pathname.split('/')[2]}`;
      t.after(() => fetch(draft, { method: 'DELETE', headers: { Authorization: `Bearer ${token}` } }));
      await page.getByLabel(title).fill('Proposed <b>title</b>');
      if (kind === 'dashboard') await page.getByRole('button', { name: 'Save', exact: true }).click();

      await page.getByRole('button', { name: 'Propose change' }).click();
      const dialog = page.getByRole('dialog', { name: 'Propose change' });
      await dialog.getByText('No repository is configured').waitFor();
      await dialog.getByLabel('Directory in the repository').fill('flights');
      await dialog.getByLabel('Your copy of the source file').setInputFiles(source);
      await dialog.getByText('title: Proposed <b>title</b>').waitFor();
      if (kind === 'dashboard') await checkAccessibility(page, 'propose');
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        dialog.getByRole('button', { name: 'Download patch' }).click(),
      ]);

      const patch = await readFile(await download.path(), 'utf8');
      assert.deepEqual(patch.match(/^\+.*/gm), [
        `+++ b/flights/${kind}.yaml`,
        '+  title: Proposed <b>title</b>',
      ]);
      assert.equal(patch.match(/^-.*/gm).length, 2);
    });
  }
});
