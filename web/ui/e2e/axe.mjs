import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { resize, screenshot, settled } from './browser.mjs';

const AXE = readFileSync(new URL('../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
const EVERYTHING = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** The dark theme changes only colors. */
const COLORS = ['color-contrast', 'link-in-text-block'];
const PHONE = { width: 320, height: 640 };

async function seriousViolations(page, tagsOrRules) {
  const violations = await page.evaluate(async (runOnly) => {
    // The lesser rules take a third of the time. axe.getRules() omits the impact of a rule.
    const lesser = window.axe._audit.rules.filter(({ impact }) => ['minor', 'moderate'].includes(impact));
    const rules = Object.fromEntries(lesser.map(({ id }) => [id, { enabled: false }]));
    return (await window.axe.run(document, { runOnly, rules, resultTypes: ['violations'] })).violations;
  }, tagsOrRules);
  return violations.flatMap(({ id, nodes }) =>
    nodes.map((node) => `${id}: ${node.target.join(' ')} ${node.failureSummary}`),
  );
}

/** Asserts that a page in the light theme has no serious axe violation in either theme, and fits a phone. */
export async function checkAccessibility(page, name) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(AXE);
  // axe lists the elements once and then yields between its rules.
  await settled(page);
  await screenshot(page, `${name}-light`);
  assert.deepEqual(await seriousViolations(page, EVERYTHING), [], name);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.locator('html.dark').waitFor();
  await screenshot(page, `${name}-dark`);
  assert.deepEqual(await seriousViolations(page, COLORS), [], `${name}, dark`);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.locator('html:not(.dark)').waitFor();
  const size = page.viewportSize();
  await resize(page, PHONE);
  await screenshot(page, `${name}-phone`);
  const excess = await page.evaluate(() =>
    Math.max(
      ...[...document.querySelectorAll('html, .form-body')].map((box) => box.scrollWidth - box.clientWidth),
    ),
  );
  assert.ok(excess <= 0, `${name} is ${excess} px too wide for a phone`);
  await resize(page, size);
}
