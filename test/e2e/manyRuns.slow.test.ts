/** Tests the "Many runs" feature, from the page and from a script. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import type { QuestionTopic } from '../../src/analysis/runs/experiments/builtInQuestions.ts';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { axeOf } from './axeOf.ts';
import { bundlePackage } from '../../scripts/build/bundleNode.mjs';
import { test } from './fixtures.ts';
import { SCREENS } from './layout/layoutFaults.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

const CUT_OFF = {
  question: 1,
  settings: 'sites 2; rate 60',
  choices: ['', 'WAIT 1 500'],
  cases: [{ faults: ['0 cut A from all', '6 heal'], metrics: ['lostWrites'] }],
  seeds: 3,
  requirements: [{ metric: 'lostWrites', atMost: 0 }],
};
const VERDICT = t('runs.holds', { count: 3, choices: 'WAIT 1 500', runs: 3 });
const linkOf = (question: object): string =>
  `ask.${Buffer.from(JSON.stringify(question)).toString('base64url')}`;
const LINK = linkOf(CUT_OFF);

const sheetButton = (page: Page, name: string | RegExp): Locator =>
  ui.buttonOf(ui.manyRunsOf(page), name);

async function answered(page: Page): Promise<void> {
  await expect(sheetButton(page, /^(Answered|已回答)$/)).toBeVisible({ timeout: 120_000 });
}

async function chooseTopic(page: Page, topic: QuestionTopic): Promise<void> {
  await sheetButton(page, new RegExp(`^${t('runs.moreFields')}`)).click();
  await ui.manyRunsOf(page).getByRole('combobox', { name: 'Question' }).selectOption(topic);
}

/** The labels of the plot and of its phases that touch another label, or leave the window. */
function overlappingLabels(page: Page): Promise<readonly string[]> {
  return ui
    .manyRunsOf(page)
    .locator('figure svg text')
    .evaluateAll((labels) =>
      labels.flatMap((label) => {
        const a = label.getBoundingClientRect();
        const touches = labels.some((other) => {
          const b = other.getBoundingClientRect();
          const isApart =
            a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;
          return other !== label && !isApart;
        });
        return touches || a.left < 0 || a.right > innerWidth ? label.textContent : [];
      }),
    );
}

async function tryQuestion(...args: string[]) {
  const program = join(await bundlePackage(), 'try.cjs');
  return spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });
}

test('a built-in question is run, stopped and resumed', async ({ page }) => {
  await ui.openCluster(page);
  await ui.play(page);
  await ui.command(page, 'Many runs');
  await chooseTopic(page, 'timeout');
  await ui.manyRunsOf(page).getByRole('textbox', { name: 'Seeds', exact: true }).fill('5000');
  await sheetButton(page, /^Start \d/).click();
  await expect(ui.verdictOf(page)).toContainText(t('runs.plotHintRunning'));
  await expect(page.getByTestId('uncertainty')).toContainText(like('runs.forecastUndecided'));
  await expect(ui.manyRunsOf(page)).toContainText(like('runs.runsDoneTimeLeft'));
  await expect(sheetButton(page, t('runs.stopDecided'))).toHaveCount(0);
  await expect(ui.plotOf(page).first()).toContainText(t('runs.plotRecorded'));

  await sheetButton(page, 'Stop').click();
  const done = (): Promise<number> => ui.runsDone(page);
  const before = await done();
  await sheetButton(page, 'Continue').click();

  expect(await done()).toBeGreaterThanOrEqual(before);
  await expect.poll(done).toBeGreaterThan(before);
  await sheetButton(page, t('app.back')).click();
  await expect(ui.experimentButton(page)).toContainText('%');
  await expect(ui.pauseButton(page).first()).toBeVisible();
});

test('the first view plots the open run, and states its finding', async ({ page }) => {
  await ui.openCluster(page);
  await ui.command(page, 'Many runs');

  await expect(ui.verdictOf(page)).toContainText(
    /^Each second of node timeout adds about 1\.[2-5] s to the outage\.80 runs/,
    { timeout: 90_000 },
  );
  for (const { name, size } of SCREENS) {
    await page.setViewportSize(size);
    await expect(ui.plotOf(page), name).toBeInViewport({ ratio: 0.99 });
    await expect.poll(() => overlappingLabels(page), { message: name }).toEqual([]);
  }
  await sheetButton(page, t('runs.runsTable')).click();
  await expect(ui.buttonOf(page, /^Seed \d+$/)).toHaveCount(80);
});

test('workers start with the view, outlast an answer, and end with the view', async ({ page }) => {
  await ui.openCluster(page);
  const others = page.workers().length;
  const cores = await page.evaluate(() => Math.min(16, navigator.hardwareConcurrency));
  await ui.command(page, 'Many runs');
  await expect.poll(() => page.workers().length).toBe(others + cores);
  await expect(ui.verdictOf(page)).toHaveAttribute('aria-busy', 'false');
  const started = page.workers();

  await chooseTopic(page, 'fsync');
  await ui.manyRunsOf(page).getByRole('textbox', { name: 'Seeds', exact: true }).fill('1');
  await sheetButton(page, /^Start \d/).click();
  await answered(page);

  expect(page.workers().filter((worker) => started.includes(worker))).toHaveLength(started.length);
  await sheetButton(page, t('app.back')).click();
  await expect.poll(() => page.workers().length).toBe(others);
});

test('a decided question can be stopped early, in the page and on the command line', async ({
  page,
}) => {
  const question = {
    ...CUT_OFF,
    seeds: 10_000,
    requirements: [{ metric: 'lostWrites', atMost: 0, percent: 50 }],
  };
  const link = linkOf(question);
  await ui.openPage(page, link);

  await sheetButton(page, t('runs.stopDecided')).click();

  await expect(sheetButton(page, 'Continue')).toBeVisible();
  await expect(page.getByTestId('uncertainty')).toContainText('With 99 % confidence');
  await expect(ui.verdictOf(page)).toContainText('WAIT 1 500 meets every requirement');
  const { status, stdout } = await tryQuestion(link, '--until-decided', '--json');
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({
    seeds: 12,
    untilDecided: { plannedSeeds: 10_000, stoppedEarly: true, confidencePercent: 99 },
    choices: [{ holds: false }, { holds: true }],
  });
  expect(await tryQuestion(link, '--until-decided', '--shard', '1/2')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('cannot be used with --shard'),
  });
});

test('the worst run opens by keyboard before its fault, and loses the writes that its dot showed', async ({
  page,
}) => {
  await ui.openPage(page, LINK);
  await answered(page);
  await expect(ui.verdictOf(page)).toContainText(VERDICT);
  expect((await axeOf(page).include('[role="dialog"]').analyze()).violations).toEqual([]);
  const runs = ui.plotOf(page);
  await runs.press('Home');
  await runs.press('End');
  const valueText = (await runs.getAttribute('aria-valuetext')) ?? '';
  const [, seed, lost] =
    /^unchanged, seed (\d).*writes lost: (\d+) \(accepted on the minority side/.exec(valueText) ??
    [];

  await runs.press('Enter');

  await expect.poll(() => ui.seedOf(page)).toBe(seed);
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(3);
  await ui.speedUp(page);
  await expect(ui.lostWritesOf(page)).toContainText(new RegExp(`^${lost} writes? lost`));
  await ui.command(page, 'Many runs');
  await expect(ui.verdictOf(page)).toContainText(VERDICT);
});

test('link, file and command line give the same runs; a picture holds the answer', async ({
  page,
  context,
}, info) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await ui.openCluster(page);
  await ui.dropFile(
    page,
    `\uFEFF${JSON.stringify(CUT_OFF, null, 2).replaceAll('\n', '\r\n')}`,
    'question.json',
  );
  await answered(page);
  const rows = String(await ui.exportRuns(page, 'CSV'));
  const file = info.outputPath('question.json');
  writeFileSync(file, String(await ui.exportRuns(page, 'Save question')), 'utf16le');
  await sheetButton(page, 'Copy link').click();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  expect(rows.trim().split('\r\n')).toHaveLength(7);
  const picture = String(await ui.exportRuns(page, 'SVG'));
  expect(picture).toContain('meets every requirement');
  expect(picture).toContain('cluster-node-timeout 2000');

  expect(await tryQuestion(file, '--csv')).toMatchObject({ status: 0, stdout: rows });
  const each = await tryQuestion('--json', '--each', link);
  expect([each.status, JSON.parse(each.stdout)]).toMatchObject([
    1,
    { holds: false, runs: 6, choices: [{ holds: false }, { holds: true }] },
  ]);
  expect(await tryQuestion(`${file}.gone`)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('cannot be read'),
  });
  await page.goto('about:blank');
  await page.goto(link);
  await answered(page);
  expect(String(await ui.exportRuns(page, 'CSV'))).toBe(rows);
});

test('the open run’s actions are a list that can be changed; mistakes are named', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.kill(page, 'B');
  await ui.command(page, 'Many runs');
  await chooseTopic(page, 'incident');
  await sheetButton(page, '“0 kill B”').click();
  const list = ui.manyRunsOf(page).getByRole('textbox', { name: /^Timed faults/ });
  await expect(list).toHaveValue('0 kill B');
  await ui.manyRunsOf(page).getByRole('textbox', { name: 'Seeds', exact: true }).fill('1');

  await list.fill('0 kill B\n1 restart Z');
  await expect(ui.alertOf(ui.manyRunsOf(page))).toContainText(
    like('runs.error_noNode', { name: 'Z' }),
  );
  await list.fill('0 KILL 7001\n1 restart B');
  await ui.manyRunsOf(page).getByRole('textbox', { name: 'Choice 2' }).fill('appendonly maybe');
  await sheetButton(page, 'Start 2 runs').click();
  await expect(ui.alertOf(ui.manyRunsOf(page))).toContainText('appendonly');
  await ui.manyRunsOf(page).getByRole('textbox', { name: 'Choice 2' }).fill('appendonly yes');
  await sheetButton(page, 'Start 2 runs').click();

  await answered(page);
  await expect(ui.basisOf(page)).toContainText('cluster-node-timeout 2000');
  await expect(
    ui.manyRunsOf(page).getByRole('figure', { name: /^Acknowledged writes lost/ }),
  ).toBeVisible();
});

test('a site of the open run is lost, and brought back, by one action', async ({ page }) => {
  await ui.openPage(page, applicationLink(runOf([], CUT_OFF.settings).setup, 3));
  const choose = async (name: string): Promise<void> => {
    await ui.faultsOf(page).getByRole('button', { name: 'More faults' }).click();
    await ui.chooseItem(page, name);
  };

  await choose('Power off site 2');
  for (const name of ['B', 'A/1', 'C/1'])
    await expect(ui.rowOf(page, name)).toContainText('no power');
  await expect(ui.rowOf(page, 'B/1')).not.toContainText('no power');
  await choose('Power on site 2');
  await expect(ui.rowOf(page, 'C/1')).not.toContainText('no power');
});

test.describe('on a phone, in Chinese, in the dark', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    locale: 'zh-CN',
    colorScheme: 'dark',
  });

  test('a first tap selects a dot of the plot, and a second one opens its run', async ({
    page,
  }) => {
    const { choices: _choices, requirements: _requirements, ...rest } = CUT_OFF;
    const factors = [{ setting: 'server', values: ['redis-7.0', 'valkey-9.1'] }];
    await ui.openPage(page, linkOf({ ...rest, factors }));
    await expect(ui.verdictOf(page)).toHaveAttribute('aria-busy', 'false');
    const plot = ui.plotOf(page);
    await expect(plot).toBeInViewport({ ratio: 1 });
    expect((await axeOf(page).include('[role="dialog"]').analyze()).violations).toEqual([]);
    await plot.press('End');
    const { x = 0, y = 0 } = (await plot.locator('circle').boundingBox()) ?? {};
    await plot.press('ArrowRight');
    await expect(plot).toHaveAttribute('aria-valuetext', /Valkey 9\.1/);

    await page.touchscreen.tap(x, y);
    await expect(plot).toHaveAttribute('aria-valuetext', /Redis 7\.0/);
    await page.touchscreen.tap(x, y);

    await expect(page.getByRole('button', { name: '返回多次运行' })).toBeVisible();
  });

  test('the choices fold above the answer, which fits', async ({ page }) => {
    await ui.openPage(page, LINK);
    await answered(page);

    await expect(ui.verdictOf(page)).toContainText('WAIT 1 500：满足全部要求');
    await expect(ui.verdictOf(page)).toBeInViewport();
    await ui.manyRunsOf(page).getByRole('slider').first().tap();
    await sheetButton(page, '修改问题').tap();
    await expect(ui.manyRunsOf(page).getByRole('textbox', { name: '选项 2' })).toHaveValue(
      'WAIT 1 500',
    );
    const chart = await ui.manyRunsOf(page).getByRole('figure').boundingBox();
    expect((chart?.x ?? 0) + (chart?.width ?? Infinity)).toBeLessThanOrEqual(390);
    expect((await axeOf(page).include('[role="dialog"]').analyze()).violations).toEqual([]);
  });
});
