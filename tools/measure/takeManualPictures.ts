/** `npm run measure -- pictures [NAME…]` opens each state of the table in the built page, and saves its picture. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import sharp from 'sharp';
import { ROOT } from '../../bin/run.mjs';
import { SECOND_US } from '../../src/model/base/timeUnits.ts';
import { NodeDirectory } from '../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../src/model/formats/faults/readFaults.ts';
import { readSettings } from '../../src/model/formats/settings/readSettings.ts';
import { DEFAULT_SETUP } from '../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { loadQuickJsInNode } from '../../src/simulator/quickjs/loadQuickJsInNode.ts';
import { localRun } from '../build/site/localRun.ts';
import { waitForClock } from './drivePage.ts';
import type { Harness } from './Harness.ts';
import { LINK_PREVIEW, MANUAL_PICTURES, type PicturedRun } from './manualPictures.table.ts';

/** The site's styles reserve room for this aspect ratio. */
const VIEWPORT = { width: 1280, height: 800 };
/** The size that chat apps show without cropping. Not all of them read AVIF. */
const PREVIEW_VIEWPORT = { width: 1200, height: 630 };
/** At these qualities, small text and thin lines have no visible artefacts. */
const AVIF_QUALITY = 70;
const PREVIEW_QUALITY = 80;
/** Time for the lazily loaded parts to arrive, and for the cards to settle. */
const SETTLE_MS = 2_500;

export async function takeManualPictures(
  harness: Harness,
  _numbers: number[],
  names: string[],
): Promise<void> {
  await loadQuickJsInNode();
  for (const name of names.length > 0 ? names : [...Object.keys(MANUAL_PICTURES), 'preview']) {
    const isPreview = name === 'preview';
    const picture = isPreview ? LINK_PREVIEW : MANUAL_PICTURES[name];
    if (picture === undefined) throw new Error(`the manual has no picture "${name}"`);
    const { opens, act, shows } = picture;
    const page = await harness.newPage({
      viewport: isPreview ? PREVIEW_VIEWPORT : VIEWPORT,
      reducedMotion: 'reduce',
    });
    page.setDefaultTimeout(300_000);
    await page.goto(
      (await harness.url()) + (typeof opens === 'string' ? opens : await linkTo(opens)),
    );
    if (typeof opens !== 'string') await waitForClock(page, opens.atS - 0.2);
    await page
      .locator('[data-node="0"], [data-testid="node-card"], [data-terminal], [data-testid="mesh"]')
      .first()
      .waitFor({ state: 'attached' });
    await act?.(page);
    if (shows !== undefined) await page.locator(shows).first().waitFor();
    await page.mouse.move(0, 0);
    await page.waitForTimeout(SETTLE_MS);
    const screenshot = sharp(await page.screenshot());
    const file = await (
      isPreview
        ? screenshot.jpeg({ quality: PREVIEW_QUALITY })
        : screenshot.avif({ quality: AVIF_QUALITY })
    ).toBuffer();
    writeFileSync(
      join(ROOT, isPreview ? 'public/preview.jpg' : `docs/pictures/${name}.avif`),
      file,
    );
    console.log(`${name}: ${file.length} bytes`);
    await page.close();
  }
}

async function linkTo({
  settings = '',
  faults = [],
  atS,
  options = '',
}: PicturedRun): Promise<string> {
  const { setup } = readSettings(expandSetup(DEFAULT_SETUP), settings);
  const inputs = readScript(faults, new NodeDirectory(setup));
  const host = localRun();
  await host.ask('run.open', { setup, inputs, atUs: Math.round(atS * SECOND_US) });
  return `#${await host.ask('run.link', null)}${options}`;
}
