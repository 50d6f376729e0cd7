/** The picture of the deployment, as cards or as a mesh. */
import { expect, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import { byExactName, bySelector, byTestId } from './controls.ts';

export const pictureOf = byTestId('picture');
export const nodesOf = bySelector('[data-node]');
export const firstNodeOf = bySelector('[data-node="0"]');
export const cardsOf = byTestId('node-card');
export const firstCardOf = bySelector('[data-card="0"]');
export const bandsOf = byTestId('band');
export const clientsOf = byTestId('clients');
export const instancesOf = byTestId('instance');
export const slotBarOf = byTestId('slot-ownership');
export const slotMapOf = byTestId('slot-map');
export const storedKeysOf = byTestId('stored-key');
export const replicationLagOf = byTestId('replication-lag');
export const lostPileOfA = bySelector('[data-pile="lost A"]');
export const ownClientOf = byTestId('you');
export const ownReplyOf = byTestId('you-reply');
export const addButton = byExactName('button', 'Add');
export const meshOf = byTestId('mesh');
export const meshPanelOf = byTestId('mesh-panel');
export const nextNewsButton = byExactName('button', t('mesh.nextNews'));
export const loseMessageButton = byExactName('button', t('messages.lose'));

/** The button that selects a node, by the node's name: `A`, `A/1`. */
export function nodeOf(page: Page, name: string): Locator {
  return nodesOf(page).filter({ hasText: new RegExp(`^${name}(,|$)`) });
}

export function cardOf(page: Page, name: string): Locator {
  return cardsOf(page).filter({ hasText: new RegExp(`^${name}[, ]`) });
}

export function cardToolbarOf(card: Locator): Locator {
  return card.getByRole('toolbar');
}

export function cardKillButton(card: Locator): Locator {
  return cardToolbarOf(card).locator('[data-action="kill"]');
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The position of a node on the page, once its card has arrived. */
export async function centreOf(page: Page, name: string): Promise<Point> {
  await waitForCards(page);
  const box = await nodeOf(page, name).boundingBox();
  if (!box) throw new Error(`${name} is not in the picture`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Clicks a card's header, or a node of the large view, whose button passes the click to the canvas. */
export async function clickNode(
  page: Page,
  name: string,
  button: 'left' | 'right' = 'left',
): Promise<void> {
  const [{ x, y }, card] = [await centreOf(page, name), nodeOf(page, name).locator('..')];
  if ((await card.getAttribute('data-card')) === null) await page.mouse.click(x, y, { button });
  else await card.click({ button, position: { x: 20, y: 12 } });
  await expect(nodeOf(page, name)).toHaveAttribute('aria-pressed', 'true');
}

/** Shows the bar of the slots' owners, which the clients' map opens. */
export async function showSlotBar(page: Page): Promise<void> {
  await slotMapOf(page).first().click();
  await expect(slotBarOf(page)).toBeVisible();
  await waitForCards(page);
}

/** Clicks an arrow where no other arrow covers it. Its name is its kind and its two node numbers. */
export async function clickArrow(
  page: Page,
  name: string,
  button: 'left' | 'right' = 'left',
): Promise<void> {
  await waitForCards(page);
  const point = await page.locator(`[data-arrow="${name}"]`).evaluate((path: SVGPathElement) =>
    [0.5, 0.3, 0.7, 0.15, 0.85]
      .map((share) => path.getPointAtLength(share * path.getTotalLength()))
      .map(({ x, y }) => new DOMPoint(x, y).matrixTransform(path.getScreenCTM() ?? undefined))
      .map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y) }))
      .find(({ x, y }) => document.elementFromPoint(x, y)?.parentNode === path.parentNode),
  );
  if (point === undefined) throw new Error(`the arrow ${name} is covered`);
  await page.mouse.click(point.x, point.y, { button });
}

/**
 * Waits until no card is gliding. Playwright takes an element for stable if it has the same box in two
 * frames, which is also true of a transition that is still waiting for the compositor to start it.
 */
export async function waitForCards(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    Array.from(document.querySelectorAll('[data-card], [data-testid="band"]')).every(
      (part) => part.getAnimations({ subtree: !part.hasAttribute('data-card') }).length === 0,
    ),
  );
}
