/** Tests the mesh in the Gossip and Sentinels tabs: selecting, following and breaking what it draws. */
import { expect, type Locator, type Page } from '@playwright/test';
import { DEFAULT_SETUP } from '../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import { inputsIn } from './linkTo.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

const PAUSE = ['8 pause A'];

function linkOf(faults: readonly string[], settings: string, atS: number): string {
  const { setup, inputs } = runOf(faults, settings);
  return applicationLink(setup, atS, inputs);
}

async function openMesh(page: Page, link: string, tab = 'gossip'): Promise<void> {
  await page.goto(`./#${link}?tab=${tab}`);
  await expect(ui.meshOf(page)).toHaveAttribute('aria-busy', 'false');
}

function inputsInAddress(page: Page): readonly string[] {
  const [link = ''] = new URL(page.url()).hash.slice(1).split('?');
  return inputsIn(link).map(({ input }) => input.type);
}

const titleOf = (page: Page): Locator => ui.meshPanelOf(page).getByRole('heading', { level: 2 });
const messagesOf = (page: Page, name: RegExp): Locator =>
  ui.meshOf(page).getByRole('button', { name });

test('a message is selected by keyboard, and followed to its reply', async ({ page }) => {
  await openMesh(page, linkOf(PAUSE, '', 10.4));
  await expect(ui.meshPanelOf(page)).toContainText(t('gossip.agreeFailed', { names: 'A' }));
  await messagesOf(page, /^C to B: A is FAIL$/).press('Enter');
  await expect(page.getByTestId('message-news')).toContainText('B marks A as FAIL.');
  await page.keyboard.press('Escape');

  await ui.nextNewsButton(page).press('Enter');
  await expect(page.getByTestId('message-news')).toContainText(/votes for A\/1.*will read it/);
  await expect(ui.nextNewsButton(page)).toBeFocused();
  await ui.press(page, t('mesh.follow'));
  await expect(page.getByTestId('message-news')).toContainText(/ read it at/);
  await expect(ui.meshPanelOf(page)).toContainText(t('mesh.effects'));
  await expect(page.getByTestId('message-news')).not.toContainText('will read it');
  await ui.press(page, t('mesh.follow'));
  await expect(page.getByTestId('message-news')).toContainText('has voted for A/1');
});

for (const fault of ['delay', 'lose'] as const)
  test(`the panel of a message can ${fault} it @costly`, async ({ page }) => {
    await openMesh(page, linkOf(PAUSE, '', 9.9));
    await ui.nextNewsButton(page).click();
    await ui.press(page, t(`messages.${fault}`));

    await expect.poll(() => inputsInAddress(page)).toEqual(['node.pause', `message.${fault}`]);
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a tap selects a message @costly', async ({ page }) => {
    await openMesh(page, linkOf(PAUSE, '', 10.4));
    await messagesOf(page, /^C to A\/1: A is FAIL$/).tap();

    await expect(page.getByTestId('message-news')).toContainText('A/1 marks A as FAIL.');
    await expect(titleOf(page)).toBeInViewport();
  });
});

test('a node’s view selects it, and its link is cut and slowed in one direction @costly', async ({
  page,
}) => {
  await openMesh(page, linkOf([], '', 4));
  await page.locator('[data-mesh-node="C"]').getByRole('button').click();
  await expect(titleOf(page)).toHaveText(t('mesh.nodeTitle', { name: 'C' }));
  await ui.openTab(page, 'Overview');
  await ui.command(page, `${t('app.seenBy')} B`);
  await expect(titleOf(page)).toHaveText(t('mesh.nodeTitle', { name: 'B' }));
  await expect(ui.headlineOf(page)).not.toHaveText(t('stage.seenBy', { name: 'B' }));

  const link = t('stage.link', { from: 'B', to: 'C' });
  await ui.press(page, link);
  await ui.press(page, 'B → C');
  await ui.press(page, t('fault.link_isolate'));
  await ui.press(page, 'C → B');
  await ui.press(page, t('fault.link_slow'));

  await expect(page.getByTestId('link-state').getByRole('listitem')).toHaveText([
    'B knows C.',
    t('mesh.way_cut_all', { from: 'B', to: 'C' }),
    'C knows B.',
    /^The packets from C to B take .* longer\.$/,
  ]);
  await expect(page.getByRole('toolbar', { name: link })).toHaveCount(0);
});

test('the Sentinels tab has the mesh above its steps @costly', async ({ page }) => {
  await openMesh(page, linkOf(['8 kill A'], 'mode sentinel', 9), 'sentinels');
  await expect(page.getByRole('heading', { name: t('sentinels.question') })).toBeInViewport();
  await ui.nextNewsButton(page).click();

  await expect(page.getByTestId('message-news')).toContainText(/report from S\d that A is failing/);
});

test('an address and an embed of the earlier tab show the mesh @costly', async ({ page }) => {
  const link = linkOf([], '', 4);
  await openMesh(page, link, 'beliefs');
  await expect(page.getByRole('tab').nth(1)).toHaveText('Gossip');
  await expect(page.getByRole('tab').nth(1)).toHaveAttribute('aria-selected', 'true');

  await page.goto(`./?embed&panels=beliefs#${link}`);
  await expect(page.locator('[data-mesh-node]')).toHaveCount(6);
});

test('a clicker joins the nodes, and steps through their news in both directions @costly', async ({
  page,
}) => {
  const topology = { ...DEFAULT_SETUP.topology, start: 'strangers' } as const;
  await openMesh(page, applicationLink(expandSetup({ ...DEFAULT_SETUP, topology }), 1, []));
  await expect(ui.meshPanelOf(page)).toContainText(t('mesh.pairs', { known: 0, all: 15 }));
  await page.keyboard.press('z');
  await expect(page.getByRole('tablist')).toBeHidden();

  // The first press finds no news, and therefore presses the headline's button.
  await page.keyboard.press('PageDown');
  await expect.poll(() => inputsInAddress(page)).not.toEqual([]);
  await page.keyboard.press('PageDown');
  const news = page.getByTestId('message-news');
  await expect(news).toContainText(/begins a handshake.*will read it/);
  const first = await news.innerText();
  await page.keyboard.press('PageDown');
  await expect(news).not.toHaveText(first, { useInnerText: true });
  await page.keyboard.press('PageUp');
  await expect(news).toHaveText(first, { useInnerText: true });
});

test('many nodes have the curve, and more than 60 have a node’s messages instead of the mesh @costly', async ({
  page,
}) => {
  const curve = page.getByTestId('suspicion-curve');
  await openMesh(page, linkOf(['1 kill A'], 'masters 8', 6));
  await expect(curve).toContainText(t('gossip.curve_failed', { count: 15 }));

  await page.goto(`./#${linkOf(['1 kill A'], 'masters 31', 4.5)}?tab=gossip`);
  await expect.poll(() => ui.clockOf(page)).toBe(4.5);
  await expect(curve).toContainText(t('gossip.curve_failed', { count: 61 }));
  await expect(ui.meshOf(page)).toHaveCount(0);
  await ui.command(page, t('help.paletteSelect', { name: 'B' }));
  await page.getByTestId('node-messages').getByRole('listitem').getByRole('button').first().click();
  await expect(page.getByTestId('message-news')).toContainText('read it at');
});

test('a site’s menu isolates it, and the label of the line heals the partition @costly', async ({
  page,
}) => {
  await openMesh(page, linkOf([], 'masters 5; sites 2', 4));
  const mesh = ui.meshOf(page);
  await ui.press(mesh, 'Site 2');
  await expect(ui.menuItemOf(page, /^Power off site 2/)).toBeVisible();
  await ui.isolateSite2Item(page).click();
  await ui.confirmPartition(page);
  await expect(mesh.locator('[data-side]')).toHaveText([/Majority.*accepts writes/, /Minority/]);
  await expect(mesh.locator('[data-divider]')).toHaveCount(1);

  await mesh.getByRole('button', { name: t('cards.healPartition') }).click();
  await expect(mesh.locator('[data-divider]')).toHaveCount(0);
  await ui.press(page, t('faults.partitionNetwork'));
  await expect(ui.menuItemOf(page, /^Isolate site/)).toHaveCount(2);
  await ui.chooseItem(page, t('faults.partition'));
  await page.getByRole('checkbox', { name: 'Site 2' }).check();
  await expect(page.getByRole('checkbox', { name: 'B', exact: true })).toBeChecked();
});

test('the panel goes on to the news after a kill from the menu, also after a rewind @costly', async ({
  page,
}) => {
  await openMesh(page, linkOf([], '', 4));
  await ui.killMenuButton(page).click();
  await ui.chooseItem(page, /^Kill A\s*Master/i);
  await expect(page.locator('[data-mesh-node="A"]')).toHaveAttribute('data-look', 'stopped');
  const news = page.getByTestId('message-news');
  await ui.nextNewsButton(page).click();
  await expect(news).toContainText('will read it');
  const first = await news.innerText();
  await ui.nextNewsButton(page).click();
  await expect(news).not.toHaveText(first, { useInnerText: true });
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(6);

  await ui.cursorOf(page).press('Home');
  await expect.poll(() => ui.clockOf(page)).toBe(0);
  await ui.nextNewsButton(page).click();
  await expect(news).toHaveText(first, { useInnerText: true });
});

test('the panel of a link says when healing affects other links @costly', async ({ page }) => {
  await openMesh(page, linkOf(['4 isolate B'], '', 4.5));
  await page.locator('[data-mesh-node="B"]').getByRole('button').click();
  await ui.press(page, t('stage.link', { from: 'B', to: 'C' }));

  await expect(ui.buttonOf(page, t('mesh.healPartition'))).toBeVisible();
  await expect(ui.buttonOf(page, t('fault.link_isolate'))).toBeDisabled();
});

test('the headline names the direction of a one-way cut @costly', async ({ page }) => {
  await openMesh(page, linkOf(['4 cut B from C one way'], '', 8));

  await expect(ui.headlineOf(page)).toContainText('The network drops traffic from B to C.');
});

test('a lost vote ends in a cross, and the panel does not deny that it can be lost @costly', async ({
  page,
}) => {
  await openMesh(page, linkOf(PAUSE, '', 10.4));
  await ui.nextNewsButton(page).click();
  await expect(page.getByTestId('message-news')).toContainText(/votes for A\/1.*will read it/);
  await ui.loseMessageButton(page).click();

  await expect(page.getByTestId('message-news')).toContainText(t('messages.delivery_lost'));
  await expect(page.locator('[data-cross="dropped"]')).not.toHaveCount(0);
  await expect(ui.meshPanelOf(page)).not.toContainText(t('messages.noFaults'));
});

test('a healthy large cluster shows its heartbeats @costly', async ({ page }) => {
  const setup = expandSetup({
    ...DEFAULT_SETUP,
    topology: { ...DEFAULT_SETUP.topology, masters: 35 },
  });
  await page.goto(`./#${applicationLink({ ...setup, settled: true }, 1, [])}?tab=gossip`);
  const traffic = page.getByTestId('bus-traffic');

  await expect(traffic.getByRole('definition')).toHaveText([/^[1-9]/, /KiB$/, /iB$/]);
  await expect(traffic).toContainText('Gossip about 7 nodes');
});

test('the reason for a Sentinel’s choice stays while a node is selected @costly', async ({
  page,
}) => {
  await openMesh(page, linkOf(['8 kill A'], 'mode sentinel', 16), 'sentinels');
  await ui.command(page, 'Select S1');

  await expect(ui.meshPanelOf(page).getByRole('heading')).toContainText([/^Why A/, /S1/]);
});
