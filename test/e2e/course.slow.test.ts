/** Tests a teacher's own course site, built in the same way as by the GitHub Pages workflow. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { runTool } from '../../bin/run.mjs';
import { startStaticServer } from '../../bin/staticServer.mjs';
import { command, kill, openCluster, openSheet, rowOf } from './controls.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';

const LESSON = {
  name: 'week-one',
  title: 'What is <Redis>?',
  opensAtS: 5,
  steps: [{ says: 'Welcome to our course.' }],
  goal: { event: 'node.pfail' },
};

test("a course's lessons and runs are listed first, with links, thumbnails and teaching plans", async ({
  page,
}, info) => {
  test.slow();
  const [course, site] = [info.outputPath('course'), info.outputPath('site')];
  mkdirSync(course, { recursive: true });
  writeFileSync(join(course, 'title.txt'), 'Databases II');
  writeFileSync(join(course, 'lesson.json'), JSON.stringify(LESSON));
  await openCluster(page);
  await kill(page, 'B');
  const download = page.waitForEvent('download');
  await command(page, t('topbar.saveFile'));
  await (await download).saveAs(join(course, '01 The night B died.json'));
  await page.goto('about:blank');
  const env = { NODE_ENV: 'production', SLOTSCOPE_COURSE: course };
  const build = ['build', '--outDir', site, '--sourcemap', 'false', '--logLevel', 'error'];
  expect(await runTool('vite/bin/vite.js', build, { env })).toBe(0);
  const server = await startStaticServer({ folder: site, basePath: '/fork/' });

  try {
    await page.goto(server.url);
    const sheet = await openSheet(page);
    const first = sheet.getByRole('listitem').first();
    await sheet.getByRole('button', { name: 'Learn', exact: true }).click();
    await expect(first).toContainText(/Databases II.*What is <Redis>\?/);
    await sheet.getByRole('button', { name: 'Scenarios', exact: true }).click();
    await expect(first).toContainText('The night B died');
    await sheet.getByRole('button', { name: /^The night B died .* of errors on B/ }).click();
    await expect(rowOf(page, 'B')).toContainText('killed');

    await page.goto(`${server.url}l/week-one.html`);
    await expect(page.getByText('Welcome to our course.')).toBeVisible();
    await expect(page).toHaveURL(/fork\/#week-one$/);

    await page.keyboard.press('g');
    await sheet.getByRole('button', { name: 'Learn', exact: true }).click();
    const opened = page.context().waitForEvent('page');
    await sheet.getByRole('link', { name: 'Teaching plans' }).click();
    const plans = await opened;
    await expect(plans.getByRole('link', { name: 'Who takes over' })).toHaveJSProperty(
      'href',
      `${server.url}#takeover`,
    );
  } finally {
    await page.goto('about:blank');
    await server.close();
  }
});
