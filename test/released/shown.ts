/**
 * The values that the page displays for a run. They are saved beside each link of a released
 * version.
 */
import { expect, type Page } from '@playwright/test';
import { advanceUntil } from '../e2e/advanceUntil.ts';
import { t } from '../e2e/strings.ts';
import * as ui from '../e2e/ui.ts';

export interface ShownFacts {
  /** The virtual clock as the paused page shows it. */
  readonly clock: string;
  /** The run's seed, or an empty string if the page has no button that shows it. */
  readonly seed: string;
  /**
   * Each node's role by name, plus its state unless it is running normally, e.g. `was master,
   * killed`.
   */
  readonly nodes: Readonly<Record<string, string>>;
  /**
   * The rows of the write ledger (`acknowledged`, `kept`, `lost` and so on). Empty without clients.
   */
  readonly ledger: Readonly<Record<string, string>>;
}

/**
 * Reads a paused run's link and the values that the page displays in the Clients
 * view.
 */
export async function shownRun(page: Page): Promise<{ link: string; facts: ShownFacts }> {
  const { link } = await ui.share(page);
  // Released pages have a tab for this view.
  const tab = page.getByRole('tab', { name: 'Clients', exact: true }).first();
  await ((await tab.isVisible()) ? tab.click() : ui.openTab(page, 'Clients'));
  const heading = page.getByRole('heading', { name: 'Acknowledged writes', exact: true });
  await heading.or(page.getByText(t('clients.empty'))).waitFor();
  let facts = await page.evaluate(readPage);
  // The page updates its numbers a few times per second, so wait until two reads agree.
  await expect(async () => {
    const previous = facts;
    facts = await page.evaluate(readPage);
    expect(facts).toEqual(previous);
  }).toPass({ intervals: [600] });
  return { link, facts };
}

/** Runs in the page. */
function readPage(): ShownFacts {
  const textOf = (node: Node | null | undefined): string => (node?.textContent ?? '').trim();
  const states = ['killed', 'paused', 'no power', 'loading', 'not started'];
  const nodes: Record<string, string> = {};
  for (const row of document.querySelectorAll('[data-list] li li button')) {
    const [name = '', role = '', state = ''] = [...row.querySelectorAll(':scope > span')]
      .map(textOf)
      .filter((text) => text !== '');
    nodes[name] = states.includes(state) ? `${role}, ${state}` : role;
  }
  const ledger: Record<string, string> = {};
  const titles = [...document.querySelectorAll('h2')];
  const table = titles
    .find((title) => textOf(title) === 'Acknowledged writes')
    ?.closest('section')
    ?.querySelector('dl');
  for (const row of table?.children ?? [])
    ledger[textOf(row.querySelector('dt')?.firstChild)] = textOf(row.querySelector('dd'));
  const buttons = [...document.querySelectorAll('button')].map(textOf);
  return {
    clock: textOf(document.querySelector('[data-testid="clock"] > span')),
    seed: buttons.find((text) => /^Seed \d+$/.test(text))?.slice(5) ?? '',
    nodes,
    ledger,
  };
}

export interface ShownSettings {
  readonly language: string;
  readonly theme: string;
  readonly motion: string;
  /** The names of the selected tabs, in the page's language. */
  readonly tabs: readonly string[];
  /** The width of the shard list and the height of the timeline, in CSS pixels. */
  readonly sizes: readonly number[];
}

/** Reads the settings that the page restored from browser storage. */
export function shownSettings(page: Page): Promise<ShownSettings> {
  return page.evaluate(() => {
    const { lang, dataset } = document.documentElement;
    const tabs = document.querySelectorAll('[role="tab"][aria-selected="true"]');
    const boxOf = (panel: string) => document.querySelector(`#${panel}`)?.getBoundingClientRect();
    return {
      language: lang,
      theme: dataset['theme'] ?? 'system',
      motion: dataset['motion'] ?? 'system',
      tabs: [...tabs].map((tab) => tab.textContent),
      sizes: [boxOf('shards')?.width, boxOf('lower')?.height].map((size) => Math.round(size ?? 0)),
    };
  });
}

/**
 * Plays the lesson file of release 21bfdf26, and returns the text of its last step, which contains
 * a time that the simulation measured.
 */
export async function shownLesson(page: Page, file: string): Promise<string> {
  await ui.openPage(page);
  await ui.dropFile(page, file);
  const bar = page.getByRole('region', { name: 'Lesson', exact: true });
  await expect(bar).toContainText('Each of the three nodes knows only itself.');
  await expect(bar).toContainText('If B and C meet A, will B discover C?');
  await bar.getByRole('button', { name: 'B never discovers C' }).click();
  await bar.getByRole('button', { name: 'Send CLUSTER MEET twice' }).click();
  await advanceUntil(bar, 'B discovered C after');
  return /B discovered C after .*?s\./.exec(await bar.innerText())?.[0] ?? '';
}
