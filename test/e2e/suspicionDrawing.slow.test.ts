import { expect } from '@playwright/test';
import { command, dropFile, openAfterKill } from './controls.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';

test('a node’s view opens in the Failure detection tab, ends on the Overview, and a lesson’s `ring` is that drawing', async ({
  page,
}) => {
  await openAfterKill(page, 'A', 8);
  const seenByB = t('stage.seenBy', { name: 'B' });

  await command(page, `${t('app.seenBy')} B`);
  await expect(page.getByTestId('suspicions').getByRole('button')).toHaveCount(6);
  await expect(page.getByTestId('headline')).toHaveText(seenByB);

  await page.getByRole('tab', { name: 'Overview' }).click();
  await expect(page.getByTestId('picture')).toHaveAttribute('data-form', 'cards');
  await expect(page.getByTestId('headline')).not.toHaveText(seenByB);

  const steps = [{ shows: ['ring'], text: 'Each tick is a peer.' }];
  const lesson = {
    version: 2,
    name: 'ticks',
    title: 'Ticks',
    world: {},
    opensAtS: 4,
    steps,
    goal: { metric: 'lostWrites', atMost: 0 },
  };
  await dropFile(page, JSON.stringify(lesson), 'ticks.json');
  await expect(page.getByTestId('suspicions').getByRole('button')).toHaveCount(6);
});
