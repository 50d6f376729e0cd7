/** A selected card shows its buttons, even if it is narrow and has the marks of cuts. */
import { expect } from '@playwright/test';
import { LAPTOP, layoutFaultsIn, PHONE, SMALL_LAPTOP } from './layout/layoutFaults.ts';
import { PageViews } from './layout/PageViews.ts';
import { simulate, stateOfScript } from './layout/states.ts';
import { testInReusedTab as test } from './testInReusedTab.ts';
import * as ui from './ui.ts';

test.use({ reducedMotion: 'reduce' });

/** The selected node has a mark for each direction. */
const cutsOf = (name: string, [both, to, from]: readonly string[]): readonly string[] => [
  `3 cut ${name} from ${both}`,
  `3 cut ${name} from ${to} one way`,
  `3 cut ${from} from ${name} one way`,
];

const CASES = [
  ['a master among thin lanes', 'masters 8; replicas 3', 'B', ['A', 'C', 'D']],
  ['a replica in a full lane', 'masters 3; replicas 4', 'B/2', ['A', 'C', 'A/1']],
  ['a Sentinel', 'mode sentinel; replicas 5', 'S2', ['S1', 'S3', 'A/1']],
] as const;

for (const [card, settings, name, peers] of CASES)
  test(`${card} shows its buttons beside the marks of its cuts`, async ({ page }) => {
    const state = stateOfScript(card, { settings, faults: cutsOf(name, peers), atS: 3.5 });
    const { link, ...deployment } = simulate(state);
    const views = new PageViews(page);
    const selected = ui.cardOf(page, name);
    await ui.openAt(page, link, 3.5);
    await ui.waitForCards(page);
    await selected.click({ position: { x: 12, y: 12 } });
    await page.mouse.move(0, 0);

    for (const screen of [LAPTOP, SMALL_LAPTOP, PHONE]) {
      await views.check(card, screen, (measured) => layoutFaultsIn(measured, screen, deployment));
      await expect(ui.cardKillButton(selected)).toBeVisible();
      await expect(selected.locator('[data-cut]').first()).toBeVisible();
    }
    expect(views.faults).toEqual([]);
  });
