/** Tests the runs that the browser saves automatically. */
import { expect, type Locator, type Page } from '@playwright/test';
import { KEPT_BROWSER } from '../released/keptRuns.ts';
import { sampleOf } from '../support/sampleOf.ts';
import { test } from './fixtures.ts';
import { createDatabase, readDatabase } from './savedRuns.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

async function choose(row: Locator, item: string): Promise<void> {
  await ui.press(row, like('savedRuns.moreOf'));
  await ui.chooseItem(row.page(), item);
}

async function countKept(page: Page): Promise<number> {
  return Object.keys((await readDatabase(page)).runs).length;
}

async function nameOpenRun(yours: Locator, name: string): Promise<void> {
  await choose(yours.getByRole('listitem').first(), 'Rename…');
  await yours.getByRole('textbox').fill(name);
  await yours.getByRole('textbox').press('Enter');
  await expect(yours).toContainText(name);
}

test("a closed tab's run is kept, and can be named, saved, deleted, restored and opened", async ({
  page: first,
  context,
}) => {
  await ui.openPaused(first, 'threeByTwo', 4);
  await ui.kill(first, 'B');
  await expect.poll(() => countKept(first)).toBe(1);
  await first.close();

  const page = await context.newPage();
  await page.addInitScript('{ const { now } = Date; Date.now = () => now() + 86_400_000; }');
  await ui.openPage(page);
  await ui.pause(page);
  const yours = await ui.openSavedRuns(page);
  const rows = yours.getByRole('listitem');
  await expect(rows).toHaveText([
    /3 masters, 3 replicas.*currently open/,
    /3 masters, 6 replicas.*yesterday/,
  ]);

  await choose(rows.last(), 'Rename…');
  const name = yours.getByRole('textbox');
  await expect(name).toBeFocused();
  await name.fill('forget it');
  await name.press('Escape');
  await expect(rows.last()).toContainText('3 masters, 6 replicas');
  await choose(rows.last(), 'Rename…');
  await name.fill('<b>B</b> dies');
  await name.press('Enter');
  await expect(rows.last()).toContainText('<b>B</b> dies');

  expect(await ui.downloadedText(page, () => choose(rows.last(), 'Save as a file'))).toContain(
    'node.kill',
  );
  await choose(rows.last(), 'Delete');
  await expect(rows).toHaveCount(1);
  await ui.undoButton(yours).click();
  await expect(rows).toHaveCount(2);

  await ui.search(page, 'my run of yesterday');
  const previous = page.url();
  await page.getByRole('option', { name: /^Your runs: <b>B/ }).click();
  await expect(ui.rowOf(page, 'B')).toContainText('killed');
  await expect(ui.rowOf(page, 'C/2')).toBeVisible();
  // Neither opening the saved run nor reloading the page creates a duplicate entry.
  await expect(page).toHaveURL((url) => url.href !== previous && url.hash.startsWith('#s2.'));
  await ui.openSavedRuns(page);
  await expect(rows).toHaveText([/<b>B<\/b> dies.*currently open/]);
  await page.reload();
  await ui.openSavedRuns(page);
  await expect(rows).toHaveText([/<b>B<\/b> dies.*currently open/]);
});

const STORAGE_PROBLEMS = [
  [
    'forbidden',
    'IDBFactory.prototype.open = () => { throw new DOMException("", "SecurityError"); }',
    t('savedRuns.storage_forbidden'),
  ],
  [
    'full',
    'IDBObjectStore.prototype.put = () => { throw new DOMException("", "QuotaExceededError"); }',
    t('savedRuns.storage_full'),
  ],
] as const;

for (const [problem, script, expected] of sampleOf(STORAGE_PROBLEMS, 1))
  test(`storage that is ${problem} is reported, and nothing else fails`, async ({ page }) => {
    await page.addInitScript(script);
    await ui.openCluster(page);
    await ui.kill(page, 'A');
    const yours = await ui.openSavedRuns(page);
    await expect(yours).toContainText(expected);

    expect(
      await ui.downloadedText(page, () =>
        yours.getByRole('button', { name: t('topbar.saveFile') }).click(),
      ),
    ).toContain('node.kill');
    await page.keyboard.press('Escape');
    await ui.chooseRun(page, t('topbar.scenario_noReplicas'));
  });

test('a run opened from an experiment is saved only after the user applies an input', async ({
  page,
}) => {
  const question = {
    question: 1,
    cases: [{ faults: ['0 kill A'], figures: ['outage'] }],
    seeds: 1,
  };
  await ui.openPage(page, `ask.${Buffer.from(JSON.stringify(question)).toString('base64url')}`);
  await expect(page.getByRole('button', { name: 'Answered' })).toBeVisible();
  const dots = ui.manyRunsOf(page).getByRole('slider', { name: /^Longest outage/ });
  await dots.press('End');
  await dots.press('Enter');
  await expect(ui.rowOf(page, 'A')).toContainText('killed');
  expect(await countKept(page)).toBe(0);

  await ui.kill(page, 'B');
  await expect.poll(() => countKept(page)).toBe(1);
});

test('a damaged card loses its preview, and its run still opens', async ({ page }) => {
  const { runs, runFiles } = structuredClone(KEPT_BROWSER.database);
  const cards = Object.values(runs) as { name: string; miniature: { outcome?: unknown } }[];
  delete cards.find(({ name }) => name !== '')?.miniature.outcome;
  await createDatabase(page, { runs: { ...runs, junk: 7 }, runFiles });
  await ui.openCluster(page);
  const yours = await ui.openSavedRuns(page);

  await expect(yours.getByRole('listitem')).toHaveText([
    /currently open/,
    /^Sentinel: (?!.*no preview)/,
    /Failover of A.*no preview/,
    /no preview/,
  ]);
  await ui.press(yours, /^Failover of A/);
  await expect(ui.rowOf(page, 'A')).toContainText('killed');
});

for (const stores of sampleOf([{}, { runs: {} }], 1))
  test(`missing object stores are created: found ${JSON.stringify(stores)}`, async ({ page }) => {
    await createDatabase(page, stores);
    await ui.openCluster(page);
    await ui.kill(page, 'A');
    const yours = await ui.openSavedRuns(page);
    await nameOpenRun(yours, 'repaired');

    expect(await countKept(page)).toBe(1);
    await expect(yours).toContainText(t('savedRuns.keptHere'));
  });

test('a database that failed to open is opened again', async ({ page }) => {
  await page.addInitScript(`{
    const { open } = IDBFactory.prototype;
    window.isStorageBroken = true;
    IDBFactory.prototype.open = function (...args) {
      if (window.isStorageBroken) throw new DOMException('', 'UnknownError');
      return open.apply(this, args);
    };
  }`);
  await ui.openPage(page);
  await expect(await ui.openSavedRuns(page)).toContainText(t('savedRuns.storage_forbidden'));
  await page.keyboard.press('Escape');

  await page.evaluate('window.isStorageBroken = false');

  await expect(await ui.openSavedRuns(page)).toContainText(t('savedRuns.keptHere'));
});

test('an open list shows a run that another tab names, and continuing leaves that run unchanged', async ({
  page,
  context,
}) => {
  await ui.openCluster(page);
  const yours = await ui.openSavedRuns(page);
  const other = await context.newPage();
  await other.addInitScript(
    'navigator.storage.persist = async () => (window.isPersistent = true);',
  );
  await ui.openCluster(other);
  await ui.kill(other, 'A');
  await nameOpenRun(await ui.openSavedRuns(other), 'two tabs');
  await expect(yours).toContainText('two tabs');
  expect(await other.evaluate('window.isPersistent')).toBe(true);

  const keysOf = async (): Promise<readonly string[]> =>
    Object.keys((await readDatabase(other)).runs);
  const before = await keysOf();
  await other.keyboard.press('Escape');
  await ui.kill(other, 'B');
  await expect.poll(keysOf).not.toEqual(before);
  await ui.press(yours, /^two tabs/);
  await expect(ui.rowOf(page, 'A')).toContainText('killed');
  await expect(ui.rowOf(page, 'B')).not.toContainText('killed');
});
