/**
 * Collects test data from a released version's page. Run it once per release, from a checkout of
 * that release:
 *
 *   git worktree add .build/49606f0 49606f0 && (cd .build/49606f0 && npm ci && npm run build)
 *   RELEASE=49606f0 npx playwright test --config test/released/playwright.config.ts
 *
 * Every link and file is a separate test (`-g NAME` collects one again). The collected values are
 * what that page displayed, and are never edited.
 *
 * The page's controls differ between releases, so name the collectors on the command line:
 * `collectRollouts collectHomework` for 962a6d75, `collectServers collectCommands` for 21bfdf26, and
 * `collect.ts collectFiles collectStored` for earlier releases. For 9998e34e, run `collectSite`, and
 * the tests `homework`, `storedRuns` and (of `collectRollouts`) `storedSettings`. For effdfecd8, run
 * `collectWorkloads`, those three tests, and `lessonFiles`, `addresses` and `try`. For 2683ac6fd,
 * run `collectLabs`, the same tests with `try program`, and `recordLabs.ts`. For 3fe07cd7a, run
 * `collectContainers`, the tests `lessonFiles` and `addresses`, `recordLabs.ts` and `recordFaults.ts`.
 * For 59d4e79bb, run `collectMesh`, the tests `homework`, `editor`, `storedRuns`, `labProgress`, `shards`,
 * `lessonFiles` and `addresses`, `recordLabs.ts`, `recordReplays.ts` and then `recordHashes.ts`.
 * For ae07a300e, run `collectOwnLessons`, the tests `homework`, `lessonFiles` and `addresses`, `recordLabs.ts`
 * and `recordHashes.ts`.
 */
import { defineConfig } from '@playwright/test';
import base from '../../playwright.config.ts';

export default defineConfig({
  ...base,
  testDir: '.',
  projects: [{ testMatch: 'collect*.ts' }],
  outputDir: '../../.build/released',
  globalSetup: './siteSetup.ts',
  timeout: 600_000,
  expect: { timeout: 120_000 },
});
