import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1800, height: 900 } });

test('containers have cards, stop from them, and follow a rewind and a link', async ({ page }) => {
  const terminal = await ui.openFastLab(page);
  const [first, second] = [ui.cardOf(page, 'first'), ui.cardOf(page, 'second')];
  const run = 'docker run -d --network shop --restart always';
  await ui.enter(
    terminal,
    `docker network create shop; ${run} --name first -p 7000:6379 redis:7; ${run} --name second redis:7 --replicaof first 6379`,
  );
  await expect(first).toContainText('7000');
  await expect(ui.pictureOf(page)).toContainText('in sync');

  await ui.enter(terminal, 'docker exec -it second sh\necho 1 > inside.conf');
  await page.getByRole('button', { name: t('workbench.machine', { name: 'second' }) }).click();
  await expect(ui.menuOf(page)).toContainText('lab-1');
  await expect(ui.menuOf(page)).not.toContainText('first');
  await page.keyboard.press('Escape');
  const files = ui.filesButton(page);
  await files.click();
  await expect(page.getByRole('region', { name: t('files.title') })).toContainText('inside.conf');
  await files.click();
  await ui.enter(terminal, 'exit');

  await second.hover();
  const stop = second.getByRole('button', { name: 'Stop second' });
  await expect(stop).toHaveAttribute('title', /^docker stop/);
  await stop.click();
  await expect(second).toHaveAttribute('data-look', 'stopped');
  await ui.enter(terminal, 'sleep 2; docker ps -a');
  await ui.expectOutput(terminal, /Exited \(0\).*second/);

  await ui.pause(page);
  const { link } = await ui.share(page);
  await ui.cursorOf(page).press('Home');
  await expect(ui.cardsOf(page)).toHaveCount(0);
  await page.goto('about:blank');
  await page.goto(`./#${link}`);
  await expect(second).toHaveAttribute('data-look', 'stopped');
  await expect(first).toContainText('7000');
});

test('the picture and the headline have a container that exited at its start, until it is removed @costly', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  const failed = page.getByRole('list', { name: t('cards.failedStarts') });

  await ui.enter(terminal, 'docker run -d --name bad redis:7 --slavof good 6379');
  await expect(failed).toContainText(/bad exited during startup.*slavof: Bad directive/);
  await ui.enter(terminal, 'docker run -d --name good redis:7');
  await expect(ui.cardOf(page, 'good')).toBeVisible();
  await expect(ui.headlineOf(page)).toContainText('bad exited during startup (slavof');
  await ui.enter(terminal, 'docker rm bad');
  await expect(failed).toHaveCount(0);
  await expect(ui.cardOf(page, 'good')).toBeVisible();
  await ui.enter(terminal, 'docker rm -f good');
  await expect(ui.pictureOf(page)).toHaveAttribute('data-form', 'empty');
});
