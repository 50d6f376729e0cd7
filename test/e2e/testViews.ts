/** Declares the tests of `views.test.ts`, and records which views they open. */
import { basename } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { INSPECTOR_TABS } from '../../src/page/store/layout.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { HostBench } from '../support/hostBench.ts';
import { runOf } from '../support/pairs/pairBench.ts';
import { listFiles, readText } from '../support/tidy/SourceFile.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

/** A panel is named by its ID, and a dialog or full page by the file that renders it. */
export type ViewCheck = readonly [view: string, open: ui.Opener, content: string | RegExp];

export const testedViews = new Set<string>();

export function testViews(
  title: string,
  load: (page: Page) => Promise<void>,
  checks: readonly ViewCheck[],
): void {
  for (const [view] of checks) testedViews.add(view);
  test(title, async ({ page }) => {
    await load(page);
    for (const [view, open, content] of checks)
      await test.step(view, async () => {
        const element = await open(page);
        const readContent = async (): Promise<string> =>
          (await element.innerText()).replaceAll(/\s+/g, ' ');
        await expect.poll(readContent, { intervals: [100] }).toMatch(content);
      });
  });
}

export function pausedRun(settings: string, faults: readonly string[], atS: number) {
  return async (page: Page): Promise<void> => {
    const bench = new HostBench(engineApi);
    bench.get('run.open', { ...runOf(faults, settings), atUs: atS * 1_000_000 });
    await ui.openAt(page, bench.get('run.link', null), atS);
  };
}

/** Returns the names of all views in the page's source. */
export function listViews(): readonly string[] {
  const files = listFiles(['src/page/app', 'src/page/views']).filter((path) =>
    path.endsWith('.tsx'),
  );
  const panels = files
    .filter((path) => basename(path) === 'panel.tsx')
    .map((path) => /^ {2}name: '(\w+)'/m.exec(readText(path))?.[1] ?? path);
  const dialogs = files
    .filter((path) => /<(Modal|Sheet|WholePage|CommandBox)\b/.test(readText(path)))
    .map((path) => basename(path, '.tsx'));
  return [...panels, ...dialogs, ...INSPECTOR_TABS.map((name) => `inspector/${name}`)];
}
