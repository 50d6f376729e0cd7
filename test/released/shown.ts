/** What the page shows of a run: the facts that are kept beside a link of a released version. */
import { expect, type Page } from '@playwright/test';
import { share } from '../e2e/controls.ts';

export interface ShownFacts {
  /** The virtual clock as the paused page shows it. */
  readonly clock: string;
  /** Empty where the page has no button for the seed. */
  readonly seed: string;
  /** By name: role, and state if it does not simply run, e.g. `was master, killed`. */
  readonly nodes: Readonly<Record<string, string>>;
  /** The judge's table: `acknowledged`, `kept`, `lost`…; empty without clients. */
  readonly ledger: Readonly<Record<string, string>>;
}

/** A run that stands still: its link, its state hash and what the page says of it, in its Clients. */
export async function shownRun(
  page: Page,
): Promise<{ link: string; hash: string; facts: ShownFacts }> {
  const { link, hash } = await share(page);
  await page.getByTestId('ledger').click();
  let facts = await page.evaluate(readPage);
  // Numbers are written some times a second: all are there when two looks see the same.
  await expect(async () => {
    const former = facts;
    facts = await page.evaluate(readPage);
    expect(facts).toEqual(former);
  }).toPass({ intervals: [600] });
  return { link, hash, facts };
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
  const table = titles.find((title) => textOf(title) === 'Acknowledged writes')?.nextElementSibling;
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
  /** Names of the tabs that are on top, in the page's language. */
  readonly tabs: readonly string[];
  /** In CSS pixels: the list of shards' width, the timeline's height. */
  readonly sizes: readonly number[];
}

/** What the browser's memory makes of the page. */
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
