/** Drops, pastes and downloads files. */
import { readFileSync } from 'node:fs';
import type { Download, Page } from '@playwright/test';
import { t } from '../strings.ts';
import { byRole } from './controls.ts';

export const encodingDialogOf = byRole('dialog', t('archive.title'));

/** Simulates dragging and dropping a text or binary file onto the page. */
export async function dropFile(
  page: Page,
  content: string | readonly number[],
  name = 'dropped.txt',
): Promise<void> {
  await dropAll(page, [[name, content]]);
}

/** Drops several files at once. */
export async function dropAll(
  page: Page,
  files: readonly (readonly [name: string, content: string | readonly number[]])[],
): Promise<void> {
  const dropped = await page.evaluateHandle((given) => {
    const data = new DataTransfer();
    for (const [name, content] of given) {
      const part = typeof content === 'string' ? content : Uint8Array.from(content);
      data.items.add(new File([part], name, { type: 'text/plain' }));
    }
    return data;
  }, files);
  await page.dispatchEvent('main', 'drop', { dataTransfer: dropped });
}

/** Pastes a text while no input has the focus. */
export async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((given) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', given);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);
}

export async function downloadOf(page: Page, start: () => Promise<void>): Promise<Download> {
  const [download] = await Promise.all([page.waitForEvent('download'), start()]);
  return download;
}

export async function downloadedText(page: Page, start: () => Promise<void>): Promise<string> {
  return readFileSync(await (await downloadOf(page, start)).path(), 'utf8');
}

/** Only a drag that the browser itself starts can carry a folder. */
export async function dropPath(page: Page, path: string, at = { x: 300, y: 300 }): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, ...at, data });
}
