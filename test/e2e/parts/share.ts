/** *Share*, with its links, files, videos and slides. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from '@zip.js/zip.js';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import {
  buttonOf,
  byRole,
  bySelector,
  byTestId,
  chooseItem,
  closeDialog,
  dialogOf,
  press,
} from './controls.ts';
import { downloadOf, dropFile } from './files.ts';
import { stepTextOf } from './lessons.ts';
import { clockOf, openCluster } from './playback.ts';
import { moreButton, shareButton } from './topBar.ts';

export const shareLinkOf = bySelector('#share-link');
export const copyLinkButton = byRole('button', t('runs.copyLink'));
export const linkLimitsOf = byTestId('link-limits');
export const thisMomentOption = byRole('radio', 'at this moment');

/**
 * Opens the share dialog, which pauses the run until it is closed. The link opens at the current
 * time.
 */
export async function share(
  page: Page,
  { hasPasswords = false } = {},
): Promise<{ link: string; at: number }> {
  await shareButton(page).click();
  if (hasPasswords) await page.getByRole('checkbox', { name: t('passwords.include') }).check();
  const link = shareLinkOf(page);
  await thisMomentOption(page).check();
  await expect(link).toHaveValue(/#s\d\./);
  const address = await link.inputValue();
  const at = await clockOf(page);
  await closeDialog(page);
  return { link: address.split('#')[1]?.split('?')[0] ?? '', at };
}

export const shareButtonOf = (page: Page, name: string): Locator => buttonOf(dialogOf(page), name);

export async function shareLessonAs(page: Page, form: 'video' | 'slides'): Promise<void> {
  await expect(stepTextOf(page)).toBeVisible();
  await openLessonShare(page);
  await shareButtonOf(page, t(`share.as_${form}`)).click();
}

/** Waits until the file can be saved, and returns its path. */
export async function saveAs(page: Page, format: string): Promise<string> {
  const button = shareButtonOf(page, t('export.save', { format }));
  await expect(button).toBeEnabled({ timeout: 0 });
  const download = await downloadOf(page, () => button.click());
  return download.path();
}

export async function saveSlides(page: Page, format: 'SVG' | 'PNG'): Promise<Buffer[]> {
  const archive = new Uint8Array(readFileSync(await saveAs(page, format)));
  const entries = await new ZipReader(new Uint8ArrayReader(archive)).getEntries();
  const files = entries.filter((entry) => !entry.directory);
  return Array.fromAsync(files, async (file) =>
    Buffer.from(await file.getData(new Uint8ArrayWriter())),
  );
}

/** Returns the length that the dialog states for the video, in seconds. */
export async function statedLength(page: Page): Promise<number> {
  const status = dialogOf(page).getByRole('status');
  await expect(status).toHaveText(/ · [\d.]+ s/);
  return Number(/([\d.]+) s/.exec((await status.textContent()) ?? '')?.[1]);
}

/** Returns the text that an XML parser finds in an SVG image, without white space. */
export function textOfSvg(page: Page, svg: Buffer): Promise<string> {
  return page.evaluate((markup) => {
    const image = new DOMParser().parseFromString(markup, 'image/svg+xml');
    if (image.querySelector('parsererror, script')) throw new Error('the image is not plain SVG');
    const texts = Array.from(image.querySelectorAll('text'), (one) => one.textContent);
    return texts.join('').replaceAll(/[\s\u2066-\u2069]/g, '');
  }, svg.toString());
}

/** A lesson of nine steps with commands, a question and a second run. */
export const TWO_SITES: string = readFileSync(new URL('../twoSites.json', import.meta.url), 'utf8');

export const TWO_SITES_END = 'No failover, and Grace survives.';

export async function shareLesson(page: Page, text: string): Promise<void> {
  await openCluster(page);
  await dropFile(page, text);
  await expect(stepTextOf(page)).toBeVisible();
  await openLessonShare(page);
}

/**
 * Saves the file from the open dialog.
 *
 * @returns its `file:` URL
 */
export async function saveHtmlFile(page: Page): Promise<URL> {
  const dialog = dialogOf(page);
  await press(dialog, /^HTML /);
  const download = await downloadOf(page, () => press(dialog, /^(Save the|保存) HTML/));
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  return pathToFileURL(path);
}

/** Runs in the file's page. It takes a lesson one step further, and returns its state and caption. */
export function advanceLesson(): string {
  const state = document.querySelector<HTMLElement>('section[data-state]')?.dataset['state'];
  if (state !== undefined && state !== 'end')
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  return `${state}: ${document.querySelector('[data-testid="step-text"]')?.textContent}`;
}

/** A lesson has *Share* in the More menu. */
export async function openLessonShare(page: Page): Promise<void> {
  await moreButton(page).click();
  await chooseItem(page, t('topbar.share'));
}
