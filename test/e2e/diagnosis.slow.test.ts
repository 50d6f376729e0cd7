import { expect, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { joined, like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use(WITH_CONSOLE);

async function expectAccessible(page: Page, name: string): Promise<void> {
  const { violations } = await axeOf(page).include(`section[aria-label="${name}"]`).analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);
}

test("a setting that blocks writes is identified, and the tested remedy's button raises it", async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.type(page, 'CONFIG SET maxmemory 1mb');
  await ui.play(page);
  const headline = ui.headlineOf(page);
  await expect(headline).toContainText('A rejects writes: it has reached maxmemory');
  const remedy = ui.headlineBarOf(page).getByRole('button', { name: 'Set maxmemory to 8mb' });
  await expect(remedy).toBeVisible();
  await expect(ui.nodeListOf(page)).toContainText('rejects writes');
  await ui.pause(page);

  await ui.whyButton(ui.headlineBarOf(page)).click();
  const diagnosis = ui.diagnosisOf(page);
  const recoveries = [like('diagnosis.atOnce'), like('diagnosis.servedAfter', { seconds: 1 })];
  const atOnceOrSoon = new RegExp(recoveries.map(({ source }) => source).join('|'));
  await expect(diagnosis).toContainText('writes fail: CONFIG SET maxmemory 1mb was run on A.');
  await expect(diagnosis).toContainText(t('diagnosis.answer', { answer: 'OOM' }));
  await expect(diagnosis).toContainText(
    joined('Set maxmemory to 8mb', /.*/, atOnceOrSoon, ` ${t('diagnosis.keeps')}`),
  );
  await expect(diagnosis.getByRole('listitem').filter({ hasText: 'Wait' })).toContainText(
    'still failing',
  );

  await expectAccessible(page, 'Diagnosis');

  await test.step('the timeline shows the what-if run of the row selected with the arrow keys', async () => {
    const timeline = ui.timelineOf(page);
    const [panel, main] = await Promise.all([
      diagnosis.boundingBox(),
      page.getByRole('main').boundingBox(),
    ]);
    expect(panel?.height).toBeCloseTo(main?.height ?? 0, -1);
    await expect(timeline).toContainText(t('timeline.whatIf'));
    await expect(timeline).toContainText('what-if: Set maxmemory to 8mb');
    await diagnosis.locator('[data-tried]').first().focus();
    await page.keyboard.press('ArrowDown');
    const second = diagnosis.locator('[data-tried]').nth(1);
    await expect(second).toBeFocused();
    await expect(timeline).toContainText(`what-if: ${await second.textContent()}`);
  });

  await ui.play(page);
  await ui.headlineBarOf(page).focus();
  await page.keyboard.press('Enter');
  // The diagnosis closes, and the panels that it covered are visible again.
  await expect(diagnosis).toBeHidden();
  await expect(remedy).toBeHidden();
  await expect(ui.replies(page)).toContainText('CONFIG SET maxmemory 8mb');
});

test('when the obvious remedy would lose every key, another is offered and the loss is stated', async ({
  page,
}) => {
  await ui.openPaused(page, 'plain', 11, [
    { atUs: 8_000_000, input: { type: 'node.kill', node: 0 } },
  ]);
  await ui.play(page);
  await expect(ui.buttonOf(ui.headlineBarOf(page), /^Promote A\/[12]/)).toBeVisible();
  await ui.headlineMenuOf(page).click();
  await expect(ui.menuItemOf(page, /^Restart A/)).toContainText(/loses \d+ writes/);

  await ui.whyItem(page).click();
  const restart = page.getByRole('listitem').filter({ hasText: 'Restart A' });
  await restart.getByRole('button', { name: t('diagnosis.doIt') }).click();
  await expect(ui.buttonOf(ui.playerOf(page), /writes lost: why/)).toBeVisible();
});

test('a pasted cluster with two masters on one machine is warned of it, and the warning comes true', async ({
  page,
}) => {
  const id = (letter: string): string => letter.repeat(40);
  await ui.openRunning(page);
  await ui.paste(
    page,
    [
      `${id('a')} 10.0.0.22:7000@17000 myself,master - 0 0 1 connected 0-5460`,
      `${id('b')} 10.0.0.22:7001@17001 master - 0 0 2 connected 5461-10922`,
      `${id('c')} 10.0.0.23:7000@17000 master - 0 0 3 connected 10923-16383`,
      `${id('d')} 10.0.0.23:7001@17001 slave ${id('a')} 0 0 1 connected`,
      `${id('e')} 10.0.0.24:7000@17000 slave ${id('b')} 0 0 2 connected`,
      `${id('f')} 10.0.0.24:7001@17001 slave ${id('c')} 0 0 3 connected`,
    ].join('\n'),
  );
  await ui.openTestedDeployment(page);
  const headline = ui.headlineOf(page);
  await expect(headline).toContainText(
    t('safety.warnMasters', {
      some: 2,
      all: 3,
      place: '10.0.0.22',
      outcome: t('safety.thenAllFail'),
    }),
  );

  await ui.headlineBarOf(page).getByRole('button', { name: 'Show all risks' }).click();
  const tested = ui.testPageOf(page);
  const rowWith = (text: string) => tested.getByRole('row').filter({ hasText: text });
  await expect(rowWith('The machine 10.0.0.22 with A and B fails')).toContainText('no recovery');
  await expect(rowWith('A replica is killed')).toContainText('no effect');
  expect((await axeOf(page).include('[role="dialog"]').analyze()).violations).toEqual([]);
  await ui.backButton(tested).click();

  await ui.headlineBarOf(page).getByRole('button', { name: 'Power off 10.0.0.22' }).click();
  await expect(headline).toContainText(like('headline.obstacle_noMajority'));
  await expect(tested).toBeHidden();
});
