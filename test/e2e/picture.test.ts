/** Acts on the card picture with the mouse, the keyboard and a finger, and watches it move. */
import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

const KILL_A = [{ atUs: 4_000_000, input: { type: 'node.kill', node: 0 } }] as const;

async function actionsOf(page: Page, name: string): Promise<Locator> {
  await ui.waitForCards(page);
  await ui.cardOf(page, name).hover({ position: { x: 20, y: 12 } });
  return ui.cardToolbarOf(ui.cardOf(page, name)).locator('[data-action]');
}

async function drag(page: Page, name: string, to: () => Promise<ui.Point>): Promise<void> {
  await ui.waitForCards(page);
  await ui.cardOf(page, name).hover({ position: { x: 20, y: 12 } });
  await page.mouse.down();
  const { x, y } = await to();
  await page.mouse.move(x, y, { steps: 5 });
  await expect(page.getByText('Drop here to cut it off')).toHaveCount(2);
  await page.mouse.up();
}

async function middleOf(part: Locator): Promise<ui.Point> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await part.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

test('a card offers the actions that apply to its node @costly', async ({ page }) => {
  await ui.openCluster(page);
  await expect(ui.cardsOf(page)).toHaveCount(6);
  await expect(await actionsOf(page, 'B')).toHaveText(['Kill', 'Pause', 'Isolate']);
  expect((await axeOf(page).include('[data-testid="picture"]').analyze()).violations).toEqual([]);

  await ui.cardOf(page, 'B').getByRole('button', { name: 'Pause B' }).click();
  await expect(ui.cardOf(page, 'B')).toContainText('Paused');
  await ui.cardOf(page, 'B').getByRole('button', { name: 'Resume B' }).click();
  await ui.cardOf(page, 'B').getByRole('button', { name: 'Kill B' }).click();
  await expect(ui.cardOf(page, 'B')).toContainText('Killed');
  await expect(await actionsOf(page, 'B')).toHaveText(['Restart']);
  await ui.cardOf(page, 'B').getByRole('button', { name: 'Restart B' }).click();
  await expect(ui.cardOf(page, 'B')).not.toContainText('killed');

  await (await actionsOf(page, 'C')).getByText('Isolate').click();
  await ui.confirmPartition(page);
  await expect(ui.bandsOf(page).last()).toHaveText(/^Minority · 1 of 3( masters)? : C$/);
  await page.getByRole('button', { name: 'Network partition: heal it' }).click();
  await expect(ui.bandsOf(page)).toHaveCount(0);
});

test('dragging a card to the edge opens a gap, and dragging cards across it changes and heals it', async ({
  page,
}) => {
  await ui.openCluster(page);

  await drag(page, 'A', async () => ({ ...(await ui.centreOf(page, 'A')), x: 10 }));
  await ui.confirmPartition(page);
  await expect(ui.bandsOf(page)).toHaveText([
    /^Minority.*: A$/,
    /^Majority.*: B, C, A\/1, B\/1, C\/1$/,
  ]);
  await drag(page, 'B/1', () => middleOf(ui.bandsOf(page).first().locator('p')));
  await expect(ui.bandsOf(page).first()).toHaveText(/: A, B\/1$/);
  expect((await axeOf(page).include('[data-testid="picture"]').analyze()).violations).toEqual([]);

  await ui.clickNode(page, 'A');
  await ui.cardOf(page, 'B/1').click({ modifiers: ['Shift'], position: { x: 20, y: 12 } });
  await drag(page, 'A', () => middleOf(ui.bandsOf(page).last().locator('p')));
  await expect(ui.bandsOf(page)).toHaveCount(0);
});

test('the keyboard moves nodes across the gap too, and keeps its place @costly', async ({
  page,
}) => {
  await ui.openPaused(page, 'watched', 12);
  await ui.nodeOf(page, 'A').focus();

  await page.keyboard.press('Shift+ArrowUp');
  await ui.confirmPartition(page);
  await expect(ui.bandsOf(page).first()).toHaveText(/^Minority · 0 of 3.*: A$/);
  await expect(ui.nodeOf(page, 'A')).toBeFocused();
  await ui.nodeOf(page, 'S1').focus();
  await page.keyboard.press('Shift+ArrowUp');
  await expect(ui.bandsOf(page).first()).toHaveText(/^Minority · 1 of 3.*: A, S1$/);
  await page.keyboard.press('Shift+ArrowDown');
  await expect(ui.bandsOf(page).first()).toHaveText(/: A$/);
  await ui.nodeOf(page, 'A').focus();
  await page.keyboard.press('Shift+ArrowDown');
  await expect(ui.bandsOf(page)).toHaveCount(0);
});

/** Records the nodes whose cards glide. */
async function watchGlides(page: Page): Promise<() => Promise<readonly string[]>> {
  const glides = await page.evaluateHandle(() => {
    const nodes = new Set<string>();
    addEventListener('transitionrun', ({ target }) => {
      const node = (target as HTMLElement).dataset['card'];
      if (node !== undefined) nodes.add(node);
    });
    return nodes;
  });
  return () => glides.evaluate((nodes) => [...nodes].toSorted());
}

test('the votes reach the replica, which gets the crown in its own place, and then the clients’ line @costly', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await ui.openAt(page, linkTo({ scenario: 'three', inputs: KILL_A }, 5), 5);
  const place = await ui.centreOf(page, 'A/1');
  const glides = await watchGlides(page);
  await expect(page.locator('[data-lane="0"]')).toHaveAttribute('data-state', 'noMaster');

  await ui.runUntil(page, 'promotion');

  await expect(ui.cardOf(page, 'A/1')).toContainText('New master');
  await expect(ui.cardOf(page, 'A/1').locator('[data-glyph="crown"]')).toBeVisible();
  await expect(page.locator('[data-arrow^="vote"][data-arrow$=" 3"]')).toHaveCount(2);
  await expect(ui.slotMapOf(page).locator('[data-stale]')).toHaveText('A');

  await ui.play(page);

  await expect(ui.slotMapOf(page).locator('b')).toHaveText(['A/1', 'B', 'C']);
  await expect(page.locator('[data-arrow="client -1 3"]')).toBeAttached();
  expect(await ui.centreOf(page, 'A/1')).toEqual(place);
  expect(await glides()).toEqual([]);
});

/** Runs in the page. Returns where an arrow has the centre of a dot, in percent of its length. */
function findFirstDot(path: SVGPathElement): number | undefined {
  const dots = Array.from(
    document.querySelectorAll(`[data-dot="${path.dataset['arrow']}"]`),
    (dot) => dot.getBoundingClientRect(),
  );
  return Array.from({ length: 400 }, (_, step) => step / 4).find((percent) => {
    const point = path.getPointAtLength((percent / 100) * path.getTotalLength());
    const { x, y } = DOMPoint.fromPoint(point).matrixTransform(path.getScreenCTM() ?? undefined);
    return dots.some(
      (dot) => Math.hypot(dot.x + dot.width / 2 - x, dot.y + dot.height / 2 - y) < 2,
    );
  });
}

test('requests and writes travel along their arrows while the run plays @costly', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await ui.openCluster(page);
  await ui.play(page);

  for (const kind of ['client', 'replication']) {
    const arrow = page.locator(`[data-arrow^="${kind} "]`).first();
    const positions = new Set<number>();
    const countPositions = async (): Promise<number> => {
      const percent = await arrow.evaluate(findFirstDot);
      if (percent !== undefined) positions.add(Math.round(percent));
      return positions.size;
    };
    await expect.poll(countPositions, { message: kind, intervals: [70] }).toBeGreaterThan(3);
  }
});

test('the replica of a plain master that is down can be promoted from the bar @costly', async ({
  page,
}) => {
  await ui.openPage(
    page,
    linkTo({ scenario: 'plain', inputs: [{ ...KILL_A[0], atUs: 12_000_000 }] }, 13),
  );
  await ui.press(ui.slotBarOf(page), /^Promote A\/1/);
  await ui.play(page);

  await expect(ui.cardOf(page, 'A/1')).toHaveAttribute('data-look', 'master');
  await expect(ui.cardOf(page, 'A')).toContainText('Was master');
});

test('a small card has Kill and a button that opens its menu @costly', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await ui.openCluster(page);
  await expect(await actionsOf(page, 'C/1')).toHaveText(['Kill']);
  await ui.cardOf(page, 'C/1').getByRole('button', { name: 'Actions on C/1' }).click();
  await ui.killItem(page).click();

  await expect(ui.cardOf(page, 'C/1')).toContainText('killed');
});

test('in a short window the timeline collapses, and still has the phases @costly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: KILL_A }, 10));
  await expect(ui.phasesOf(page)).toBeInViewport();
  expect((await ui.pictureOf(page).boundingBox())?.height).toBeGreaterThan(360);

  await ui.detectionNameOf(page).click();
  await expect(ui.meshOf(page)).toBeVisible();
  await expect(ui.phasesOf(page)).toBeInViewport();
  await ui.detectionNameOf(page).click();
  await expect(page.getByRole('heading', { name: 'Failover timeline' })).toBeVisible();
});

test('thirty nodes have thin lanes, with timers and a meter, and a selection enlarges its lane @costly', async ({
  page,
}) => {
  const inputs = [{ atUs: 4_000_000, input: { type: 'node.kill', node: 7 } }] as const;
  await ui.openPage(page, linkTo({ scenario: 'ten', inputs }, 6.2));

  await expect(ui.cardsOf(page)).toHaveCount(30);
  await expect(page.getByRole('img', { name: /^(No reply from|Suspects|Sees) H/ })).toHaveCount(9);
  await expect(page.getByTestId('meter').first()).toContainText(/needs 6/);
  await expect(page.locator('[data-arrow^="client"]')).toHaveCount(10);

  await ui.clickNode(page, 'H');

  await expect(ui.cardsOf(page).locator('[data-bars]')).toHaveCount(3);
});

test('a drawn line divides lanes or columns, and lets the user place the clients @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  const [b, c, replica] = [
    await ui.centreOf(page, 'B'),
    await ui.centreOf(page, 'C'),
    await ui.centreOf(page, 'C/1'),
  ];
  const draw = async (from: ui.Point, to: ui.Point): Promise<void> => {
    await ui.partitionMenuButton(page).click();
    await ui.chooseItem(page, /^Draw a partition/);
    await expect(ui.menuOf(page)).toHaveCount(0);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
    const proposal = ui.proposalOf(page);
    const sideOfA = proposal.locator('dt:has(+ dd:text-matches("^A,"))');
    await ui.chooseClientSide(proposal, 'Clients', await sideOfA.innerText());
    await ui.confirmPartition(page);
  };

  await draw({ x: c.x, y: (b.y + c.y) / 2 }, { x: replica.x, y: (b.y + c.y) / 2 });
  await expect(ui.bandsOf(page)).toHaveText([/: A, B, A\/1, B\/1$/, /no clients.*: C, C\/1$/]);
  await expect(page.getByTestId('gap')).toHaveCount(1);
  await page.keyboard.press('h');
  await expect(ui.bandsOf(page)).toHaveCount(0);

  await draw({ x: c.x + 200, y: b.y }, { x: c.x + 200, y: c.y });
  await expect(ui.bandsOf(page)).toHaveText([/: A, B, C$/, /no clients.*: A\/1, B\/1, C\/1$/]);
});

test('an embedded run has the picture, with or without the panel `overview` @costly', async ({
  page,
}) => {
  for (const query of ['embed', 'embed&panels=overview']) {
    await page.goto(`./?${query}#${linkTo({ scenario: 'three' }, 4)}`);

    await expect(ui.cardsOf(page)).toHaveCount(6);
    await expect(ui.slotMapOf(page)).toBeVisible();
    await expect(ui.replicationLagOf(page)).toHaveCount(3);
    await expect(ui.timelineOf(page)).toHaveCount(query === 'embed' ? 0 : 1);
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a tap offers Kill, which moves no control, and another tap shows the delay’s slider @costly', async ({
    page,
  }) => {
    await ui.openCluster(page);
    const menu = ui.viewsButton(page);
    const place = await menu.boundingBox();

    await ui.cardOf(page, 'A').tap({ position: { x: 20, y: 12 } });
    await ui.cardOf(page, 'A').getByRole('button', { name: 'Kill A' }).tap();
    await ui.runUntil(page, 'promotion');

    await expect(ui.cardOf(page, 'A')).toContainText('killed');
    expect(await menu.boundingBox()).toEqual(place);
    expect((await axeOf(page).analyze()).violations).toEqual([]);

    const slider = page.getByRole('slider', { name: 'Replication delay' });
    await expect(slider).toBeHidden();
    await page.getByRole('button', { name: 'Delay', exact: true }).tap();
    await expect(slider).toBeInViewport({ ratio: 1 });
  });
});
