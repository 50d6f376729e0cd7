import { expect } from '@playwright/test';
import {
  chooseRun,
  command,
  openRunning,
  replies,
  rowOf,
  runUntil,
  speedUp,
  storyOf,
} from './controls.ts';
import { test } from './fixtures.ts';
import { A_REPLACED, like, t } from './strings.ts';

test('following the suggestions kills a master, restores it and demonstrates lost writes', async ({
  page,
}) => {
  await openRunning(page);
  await speedUp(page);
  const story = storyOf(page);

  await story.getByRole('button', { name: 'Kill A' }).click();
  await expect(story).toContainText(A_REPLACED);
  await story.getByRole('button', { name: 'Restart A' }).click();
  await expect(story).toContainText(like('headline.rejoined', { winner: 'A/1' }));
  await story.getByRole('button', { name: 'Isolate B' }).click();
  await expect(story).toContainText(like('headline.minority', { master: 'B' }));
  await story.getByRole('button', { name: 'Heal the network' }).click();
  await story.getByRole('button', { name: /\d+ writes lost: why\?/ }).click();

  await expect(page.getByText(t('clients.lossMinorityMaster'))).toBeVisible();
});

test('a scripted scenario plays by itself while the status line describes it', async ({ page }) => {
  await openRunning(page);
  await chooseRun(page, t('topbar.scenario_minority'));
  const story = storyOf(page);

  await expect(story).toContainText(t('headline.intro_minority'));
  // Pause first, because on a busy machine the promotion would be over before the "run until" menu
  // opens.
  await page.keyboard.press('Space');
  await runUntil(page, 'promotion');
  await expect(story).toContainText(t('headline.minority', { winner: 'A/1', master: 'A' }));
  // The scenario's script heals the partition itself, so the only suggested next step is to
  // continue playing.
  await expect(story.getByRole('button')).toHaveText([
    /at risk/,
    /no replica/,
    'Replay failover',
    /^Play/,
  ]);
  await runUntil(page, 'lost write');
  await expect(story.getByRole('button', { name: /writes? lost: why\?/ })).toBeVisible();
});

test('three suggestions turn empty nodes into a cluster, and the console shows their commands', async ({
  page,
}) => {
  await openRunning(page);
  await command(page, 'Scenario: Separate nodes');
  const story = storyOf(page);

  await story.getByRole('button', { name: t('headline.offerMeet') }).click();
  await expect(replies(page)).toContainText('CLUSTER MEET 10.0.0.1 7000');
  await story.getByRole('button', { name: 'Assign slots' }).click();
  await story.getByRole('button', { name: 'Add replicas' }).click();

  await expect(story.getByRole('button', { name: 'Kill A' })).toBeVisible();
  await expect(rowOf(page, 'C/1')).toContainText('replica');
});

test('by keyboard one suggestion leads to the next', async ({ page }) => {
  await openRunning(page);
  await speedUp(page);
  const story = storyOf(page);

  await story.getByRole('button', { name: 'Kill A' }).press('Enter');
  const restart = story.getByRole('button', { name: 'Restart A' });
  await expect(story).toContainText(like('headline.replacedSlots'));
  await expect(story).toBeFocused();
  // The last button is the next suggestion. Others come and go until the cluster has converged.
  await expect(async () => {
    await story.focus();
    for (const _ of await story.getByRole('button').all()) await page.keyboard.press('Tab');
    await expect(restart).toBeFocused({ timeout: 1_000 });
  }).toPass();
});
