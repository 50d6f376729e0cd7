import { availableParallelism } from 'node:os';
import { defineConfig, devices } from '@playwright/test';
// Many tests import the engine, and stripping its types is much faster than Playwright's Babel.
import './scripts/test/loadSources.mjs';
import { CHROMIUM_FLAGS, findChromium } from './scripts/test/chromium.mjs';

const executablePath = await findChromium();

/**
 * Tests the built page in Chromium. `siteSetup` serves dist under `/slotscope/`, because the page
 * must also work when it is not hosted at the root. Tests therefore call `page.goto('./')`.
 */
export default defineConfig({
  testDir: 'test/e2e',
  outputDir: '.build/e2e',
  globalSetup: './test/e2e/siteSetup.ts',
  // A file's suffix selects its project; see docs/developing.md.
  projects: [
    { name: 'e2e-smoke', testMatch: '*.smoke.test.*' },
    // This file takes minutes in one worker, so it starts before the others.
    { name: 'e2e-package', testMatch: 'package.test.ts' },
    { name: 'e2e', testIgnore: ['*.{smoke,slow}.test.*', 'package.test.ts'] },
    { name: 'e2e-slow', testMatch: '*.slow.test.*' },
  ],
  // A page keeps drawing while its test waits, so more workers than cores make a suite slower.
  workers: availableParallelism(),
  // The timeouts only end a test that hangs. On two busy cores, a test takes up to six times as long as alone.
  timeout: 480_000,
  expect: { timeout: 180_000 },
  retries: 0,
  forbidOnly: Boolean(process.env['CI']),
  reporter: 'list',
  use: {
    ...devices['Desktop Chrome'],
    baseURL: process.env['SLOTSCOPE_URL'] ?? '',
    viewport: { width: 1440, height: 900 },
    // Tracing costs as much CPU as the page itself, so only `npm test -- FILE` turns it on.
    trace: 'off',
    screenshot: 'only-on-failure',
    // Each test is a first visit. offline.test.ts covers caching the page for later visits.
    serviceWorkers: 'block',
    launchOptions: {
      args: [...CHROMIUM_FLAGS],
      ...(executablePath ? { executablePath } : {}),
    },
  },
});
