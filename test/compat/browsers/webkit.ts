/**
 * Drives WebKit, the engine of every iPhone browser, through WebKitGTK's MiniBrowser. It needs a
 * display.
 *
 * This is the only use of Selenium. WebKitGTK supports only WebDriver, which Playwright does not.
 */
import { spawn } from 'node:child_process';
import { expect } from '@playwright/test';
import { Builder, Key } from 'selenium-webdriver';
import { freePorts } from '../../conformance/bridge/RunningBridge.ts';
import { DISPLAY, DRIVER } from '../../e2e/browsers/installedBrowsers.ts';
import type { Visitor } from '../../e2e/browsers/Visitor.ts';

/** Maps Puppeteer's key names to WebDriver's. */
const KEYS: Readonly<Record<string, string>> = { Home: Key.HOME, End: Key.END };

export async function startWebKit(binary: string): Promise<Visitor> {
  const port = await freePorts(1);
  // Use a separate process group, so that the display stops with the driver.
  const server = spawn(DISPLAY, ['-a', DRIVER, `--port=${port}`], {
    detached: true,
    stdio: 'ignore',
  });
  await answers(port);
  const url = `http://127.0.0.1:${port}`;
  const driver = await new Builder()
    .usingServer(url)
    .withCapabilities({
      browserName: 'MiniBrowser',
      // The test has a timeout of its own. WebDriver's 30 s are too short for a simulation on a busy machine.
      timeouts: { script: 360_000 },
      'webkitgtk:browserOptions': { binary, args: ['--automation'] },
    })
    .build();
  return {
    open: (page) => driver.get(page),
    click: (x, y) =>
      driver
        .actions()
        .move({ x: Math.round(x), y: Math.round(y) })
        .click()
        .perform(),
    press: (key) =>
      driver
        .actions()
        .sendKeys(KEYS[key] ?? key)
        .perform(),
    ask: (question, argument = '') => driver.executeScript(question, argument),
    leave: async () => {
      await driver.quit();
      if (server.pid !== undefined) process.kill(-server.pid);
    },
  };
}

/** Polls until the WebDriver server responds, because it prints nothing when it is ready. */
async function answers(port: number): Promise<void> {
  const isReady = (): Promise<boolean> =>
    fetch(`http://127.0.0.1:${port}/status`).then(
      ({ ok }) => ok,
      () => false,
    );
  await expect.poll(isReady).toBe(true);
}
