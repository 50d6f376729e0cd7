/**
 * Drives an installed Firefox through WebDriver BiDi, which needs no separate driver.
 *
 * This is the only use of Puppeteer. Playwright also supports BiDi, but starts with
 * `emulation.setMediaFeaturesOverride`, which Debian's Firefox does not implement.
 */
import { existsSync } from 'node:fs';
import puppeteer, { type KeyInput } from 'puppeteer-core';
import type { Visitor } from './Visitor.ts';

const PLACES = ['/usr/bin/firefox-esr', '/usr/bin/firefox'];

/** Returns null if Firefox is not installed. */
export function findFirefox(): string | null {
  return [process.env['FIREFOX_PATH'] ?? '', ...PLACES].find((path) => existsSync(path)) ?? null;
}

export async function startFirefox(executablePath: string): Promise<Visitor> {
  const browser = await puppeteer.launch({ browser: 'firefox', executablePath, headless: true });
  const page = await browser.newPage();
  await page.setViewport({ width: 1280, height: 720 });
  return {
    open: async (url) => void (await page.goto(url)),
    click: (x, y) => page.mouse.click(x, y),
    press: (key) => page.keyboard.press(key as KeyInput),
    ask: (question, argument = '') => page.evaluate(question, argument),
    leave: () => browser.close(),
  };
}
