import { expect, type Page } from '@playwright/test';
import {
  KEPT_BROWSERS,
  KEPT_COMPARE,
  KEPT_FILES,
  KEPT_RUNS,
  KEPT_SETTINGS,
  readKept,
} from '../released/keptRuns.ts';
import { shownLesson, shownSettings } from '../released/shown.ts';
import { applicationSetup } from '../support/ApplicationRun.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import { expectLinkOpens } from './keptLinks.ts';
import { createDatabase } from './savedRuns.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

// In a single worker, this file would end long after the others.
test.describe.configure({ mode: 'parallel' });

/** The gate opens one example of each kind in the page, and reads all of them in `test/released`. */
const costlyAfterFirst = (at: number): string => (at === 0 ? '' : ' @costly');

for (const runs of Map.groupBy(KEPT_RUNS, ({ name }) => name.split('/')[0]).values())
  for (const [at, run] of runs.entries())
    test(`a link of a released page opens completely: ${run.name}${costlyAfterFirst(at)}`, ({
      page,
    }) => expectLinkOpens(page, run));

for (const [at, { name, text, read }] of KEPT_FILES.entries()) {
  test(`a file that a released page replayed is read the same way: ${name}${costlyAfterFirst(at)}`, async ({
    page,
  }) => {
    await ui.openCluster(page);
    await ui.dropFile(page, text);

    const form = ui.setupFormOf(page);
    // The counts, duration and format must be the same; only the wording around them has changed.
    const reworded = read.replace(' of ', ' from ').replace(' 1 clients ', ' 1 client ');
    await expect(form.getByText(reworded, { exact: true })).toBeVisible();
    await ui.startButton(form).click();
    await expect(form).toBeHidden();
  });
}

/** Returns a panel's share, in percent, of the space that it has together with its neighbour. */
function percentOf(page: Page, panel: string, other: string, side: 'width' | 'height') {
  return page.evaluate(
    ([ids, measure]) => {
      const [own = NaN, rest = NaN] = ids.map(
        (id) => document.getElementById(id)?.getBoundingClientRect()[measure],
      );
      return (100 * own) / (own + rest);
    },
    [[panel, other], side] as const,
  );
}

/** The stored sizes of the node list and the console have no effect, because both have moved. */
const KEPT_SIZES = [
  ['rows', 'lower', 'upper', 'height'],
  ['columns', 'side', 'centre', 'width'],
  ['columns-side', 'side', 'centre', 'width'],
] as const;

/** The inspector's first tab and the tab Replication have had other names. */
const RENAMED_TABS: Readonly<Record<string, string>> = { 概览: '摘要', 复制: '复制延迟' };

for (const { release, storage, shown } of KEPT_SETTINGS) {
  test(`the page looks as it was left in release ${release}`, async ({ page }) => {
    await page.addInitScript((kept) => {
      localStorage.removeItem('slotscope.panels.workbench');
      for (const [key, value] of Object.entries(kept)) localStorage.setItem(key, value);
    }, storage);
    await page.goto('./');
    // The node list and the inspector now share one panel, which shows the inspector for a chosen node.
    if (!('slotscope.nodePane' in storage))
      await page.locator('[data-list] li li button').first().click();

    const tabs = shown.tabs.map((tab) => RENAMED_TABS[tab] ?? tab).toSorted();
    // The sizes in pixels depend on the height of the bars, so the stored shares are compared below.
    const sizes = expect.any(Array);
    await expect
      .poll(() => shownSettings(page).then((now) => ({ ...now, tabs: now.tabs.toSorted() })))
      .toEqual({ ...shown, tabs, sizes });
    if (!('slotscope.openDocks' in storage)) await ui.consoleButton(page).click();
    await expect(ui.consoleLine(page)).toBeVisible();
    await ui.press(page, /^(Close the workbench|关闭工作台)$/);
    await expect(page.locator('#side')).toBeVisible();
    for (const [group, panel, other, side] of KEPT_SIZES) {
      const kept =
        storage[`slotscope.panels.${group}`] ?? storage[`react-resizable-panels:${group}`];
      if (kept === undefined) continue;
      expect(await percentOf(page, panel, other, side), group).toBeCloseTo(
        JSON.parse(kept)[panel],
        0,
      );
    }
  });
}

test('a Compare link of a released page shows the same detection times', async ({ page }) => {
  await page.goto(`./#${KEPT_COMPARE.link}`);

  const row = page.getByRole('row', { name: /^Detection/ });
  await expect(row.getByRole('cell')).toHaveText([...KEPT_COMPARE.detection]);
});

test('a Test link of release 3fe07cd7a opens with its failures and both columns', async ({
  page,
}) => {
  const { link, columns, rows } = JSON.parse(readKept('3fe07cd7a/testLink.json'));
  await page.goto(`./#${link}`);

  await expect(ui.testPageOf(page).getByRole('columnheader')).toHaveText(columns);
  await expect(ui.testPageOf(page).getByRole('rowheader')).toHaveCount(rows.length);
  for (const name of rows)
    await expect(ui.testPageOf(page).getByRole('rowheader', { name })).toBeVisible();
});

test('the addresses of Learn in release 3fe07cd7a open the same pages', async ({ page }) => {
  const titles: Record<string, string> = JSON.parse(readKept('3fe07cd7a/learnPages.json'));

  // On a site with a course, the first page is that course.
  const pages = Object.entries(titles).filter(([address]) => address !== 'learn/start');

  for (const [address, title] of pages) {
    await page.goto(`./#${address}`);
    await expect(
      ui.dialogOf(page).getByRole('heading', { name: title, exact: true, level: 2 }),
    ).toBeVisible();
  }
});

test('a version 2 lesson file plays as it did in release 21bfdf26', async ({ page }) => {
  const shown = await shownLesson(page, readKept('21bfdf26/lesson.json'));

  expect(shown).toBe(readKept('21bfdf26/lesson.shown.txt').trim());
});

for (const [at, { release, database }] of KEPT_BROWSERS.entries()) {
  test(`runs that release ${release} saved in the browser are listed and open${costlyAfterFirst(at)}`, async ({
    page,
  }) => {
    await createDatabase(page, database);
    await ui.openCluster(page);
    const yours = await ui.openSavedRuns(page);

    await expect(yours.getByRole('listitem')).toHaveText([
      /currently open/,
      /^Sentinel: 1 master, 2 replicas/,
      /Failover of A/,
    ]);
    await expect(yours).not.toContainText('no preview');
    await ui.search(page, 'my run');
    await page.getByRole('option', { name: /^Your runs: Failover of A 故障转移/ }).click();
    await expect(ui.rowOf(page, 'A')).toContainText('killed');
    await expect(ui.rowOf(page, 'A/1')).toContainText('master');
  });
}

for (const release of ['effdfecd8', '59d4e79bb'])
  test(`the editor has the text and the blocked program that release ${release} stored`, async ({
    page,
  }) => {
    const { storage, shown, blocked } = JSON.parse(readKept(`${release}/editor.json`));
    await page.addInitScript((kept) => void Object.assign(localStorage, kept), storage);
    await ui.openCluster(page);
    await ui.openEditor(page);

    // The editor renders only its visible lines, so the test copies the text.
    await page.context().grantPermissions(['clipboard-read']);
    for (const key of ['a', 'c']) await ui.editorOf(page).press(`ControlOrMeta+${key}`);
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(shown);
    await page.goto(`./#${applicationLink(applicationSetup(blocked[0]), 1)}`);
    await expect(ui.alertOf(page)).toContainText(t('program.blocked'));
  });

test("foreign values under the page's storage keys are ignored", async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem('react-resizable-panels:rows', '{"upper":');
    localStorage.setItem('react-resizable-panels:columns', 'null');
    localStorage.setItem('react-resizable-panels:side', '{"sidebar":30,"main":70}');
    localStorage.setItem('slotscope.panels.lower', '{"timeline":"wide"}');
    localStorage.setItem('slotscope.theme', '{"a":1}');
    localStorage.setItem('slotscope.centreTab', '"sonar"');
  });
  await ui.openPage(page);

  await expect(ui.tabOf(page, 'Overview')).toHaveAttribute('aria-selected', 'true');
  await expect(ui.nodeListOf(page)).toBeVisible();
});
