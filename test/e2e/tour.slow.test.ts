/** Follows docs/tour.md, and uses every control that it names. */
import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({
  openDocks: [],
  viewport: { width: 1366, height: 768 },
  reducedMotion: 'reduce',
  actionTimeout: 30_000,
});

const TOUR = readFileSync(new URL('../../docs/tour.md', import.meta.url), 'utf8');
const SLOW = { timeout: 90_000 };

async function slideTo(slider: Locator, place: number, text: RegExp) {
  await slider.fill(String(place));
  await expect(slider).toHaveAttribute('aria-valuetext', text);
}

test('the tour loses a write, and builds, loads, breaks, rewinds and shares a cluster', async ({
  page,
}) => {
  test.slow();
  const unused = new Set(TOUR.match(/\*[^*]+\*/g));
  const named = (name: string) => {
    expect(TOUR).toContain(`*${name}*`);
    unused.delete(`*${name}*`);
    return name;
  };
  const button = (name: string) => ui.buttonOf(page, new RegExp(`^${named(name)}`));
  const slider = (name: string) => page.getByRole('slider', { name: named(name) });

  await ui.openPage(page);
  await button('Follow one write').click();
  await expect(ui.ownClientOf(page)).toBeVisible();
  for (const name of ['Send SET name Ada', 'Kill B now', 'Send GET name'])
    await button(name).click();
  await expect(ui.headlineOf(page)).toContainText('(nil)');
  await expect(button('Does WAIT help?')).toBeVisible();
  // The remaining parts have their own tests, so only the name of their last button is checked.
  named(t('helped.tab'));
  await button('Back').click();
  await ui.command(page, named('Start over'));
  await expect(ui.headlineOf(page)).toContainText(t('headline.introOn', { server: 'Redis 8.8' }));
  await ui.press(page, named('+ Add').slice(2));
  await ui.chooseItem(page, named('Add a shard'));
  await expect(ui.playButton(page)).toBeHidden();
  await ui.speedUp(page);
  await expect(ui.headlineOf(page)).toContainText(/Adding shard D took/, SLOW);
  await ui.pause(page);
  await ui.command(page, 'Speed: 1×');
  await expect(button('All commands')).toBeVisible();

  await ui.trafficButton(page).click();
  const quiet = Number(await slider('Requests').inputValue());
  await button('Small').click();
  await button('Hot key').click();
  await slideTo(slider('Requests'), 10, /^9\s?000/);
  await ui.play(page);
  await expect(ui.headlineOf(page)).toContainText('key:13', SLOW);
  await ui.pause(page);
  await slideTo(slider('Requests'), quiet, /^300/);
  await button('Even').click();
  await ui.closePanelButton(page).click();

  await slideTo(slider('Replication delay'), 5, /^500/);
  await ui.play(page);
  await ui.waitForClock(page, (await ui.clockOf(page)) + 2);
  await ui.pause(page);
  const killedAtS = await ui.clockOf(page);
  await ui.buttonOf(ui.faultsOf(page), new RegExp(`^${named('Kill')}`)).click();
  await ui.chooseItem(page, /^Kill A(?![A-Z/])/);
  await ui.play(page);
  await expect(ui.nodeOf(page, 'A/1')).toContainText('master', SLOW);
  await expect(ui.playerOf(page)).toContainText(/\d+ writes? lost/);
  await ui.pause(page);

  await page.getByRole('button', { name: named('why?') }).click();
  await expect(ui.headlineOf(page)).toContainText('A acknowledged SET');
  await button('Back').click();
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(killedAtS);

  await ui.expandTimeline(page);
  await button('Whole run').click();
  await expect(ui.timelineOf(page)).toContainText('Move slots');
  const chart = (await ui.cursorOf(page).boundingBox())!;
  await page.mouse.move(chart.x + chart.width * 0.5, chart.y + 8);
  await page.mouse.down();
  await page.mouse.move(chart.x + chart.width * 0.4, chart.y + 8);
  await page.mouse.up();
  await expect.poll(() => ui.clockOf(page)).toBeLessThan(killedAtS);
  await expect(ui.cardOf(page, 'A')).not.toContainText('killed');

  await button('Share').click();
  await expect(button('Link')).toHaveAttribute('aria-pressed', 'true');
  await page.getByLabel('Title').fill('"Tour" <1>');
  await expect(ui.shareLinkOf(page)).toHaveValue(/#s\d\./, SLOW);
  const { hash } = new URL(await ui.shareLinkOf(page).inputValue());
  await button('Figure').click();
  await ui.buttonOf(page, 'Embed the whole playground').click();
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  const frame = await page.evaluate((html) => {
    const { src, title } = new DOMParser()
      .parseFromString(html, 'text/html')
      .querySelector('iframe')!;
    return [src.slice(src.indexOf('?')), title];
  }, code);
  expect(frame).toEqual([`?embed&panels=overview${hash}`, '"Tour" <1>']);

  await button('Picture').click();
  const svg = await ui.downloadedText(page, () =>
    page.getByRole('button', { name: 'Save as SVG' }).click(),
  );
  expect([svg.includes('>A/1<'), svg.includes('More faults')]).toEqual([true, false]);
  expect([...unused]).toEqual([]);
});
