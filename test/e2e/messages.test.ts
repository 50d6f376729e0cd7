import { expect } from '@playwright/test';
import { command, kill, openRunning, pause, rowOf } from './controls.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';

/** Tests the message list during a failover. */

test('the votes of a failover are listed, and lead to their ends and their moment', async ({
  page,
}) => {
  await openRunning(page);
  await kill(page, 'B');
  await expect(rowOf(page, 'B/1')).toContainText('master');
  await command(page, 'Messages: votes');
  const votes = page.getByRole('list', { name: t('messages.arrived') });
  await expect(votes.getByRole('button', { name: /B\/1 to A.*granted for epoch/ })).toBeVisible();
  await votes.getByRole('button', { name: /A to B\/1.*vote \d of 2/ }).click();

  await expect(page.getByText(like('timeline.past'))).toBeVisible();
  await expect(rowOf(page, 'A')).toHaveAttribute('aria-pressed', 'true');
  await expect(rowOf(page, 'B/1')).toHaveAttribute('aria-pressed', 'true');
});

test('while paused, messages in flight are listed with the next to arrive first', async ({
  page,
}) => {
  await openRunning(page);
  await page.keyboard.press('6');
  await expect(page.getByText(t('messages.tooFast'))).toBeVisible();
  await pause(page);
  await page.keyboard.press('m');
  const inFlight = page.getByRole('list', { name: 'In flight now' });
  await expect(inFlight.getByRole('button').first()).toHaveAccessibleName(/^next .* of the way/);
  const next = inFlight.getByRole('button').first();
  const [, ...ends] = /(\S+) → (\S+)/.exec(await next.innerText()) ?? [];
  await next.focus();
  await page.keyboard.press('Enter');
  for (const end of ends.filter((name) => /^[A-C]/.test(name)))
    await expect(rowOf(page, end)).toHaveAttribute('aria-pressed', 'true');
});
