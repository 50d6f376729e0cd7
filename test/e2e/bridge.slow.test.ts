import { expect, type Page } from '@playwright/test';
import { Cluster, Redis } from 'ioredis';
import { freePorts, RunningBridge } from '../conformance/bridge/RunningBridge.ts';
import { test as base } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

/** A page attached to a bridge that the test starts. */
interface Attached {
  /** The bridge's node count and additional flags. */
  readonly world: { readonly nodes: number; readonly flags: readonly string[] };
  readonly bridge: RunningBridge;
}

const test = base.extend<Attached>({
  world: [{ nodes: 6, flags: [] }, { option: true }],
  bridge: [
    async ({ page, world }, use) => {
      const pagePort = await freePorts(1);
      const flags = ['--ui', String(pagePort), ...world.flags];
      const bridge = await RunningBridge.start({ nodes: world.nodes, flags });
      await page.goto(`http://127.0.0.1:${pagePort}/`);
      await expect(ui.firstNodeOf(page)).toBeAttached();
      await use(bridge);
      // Leave the page before stopping the bridge, or it reports the lost connection.
      await page.goto('about:blank');
      await bridge.stop();
    },
    { auto: true },
  ],
});

/** Checks that a control of the top bar or the player is unavailable and shows the reason. */
async function expectWhyNot(page: Page, name: string | RegExp, reason: string): Promise<void> {
  const button = ui.topBarOf(page).or(ui.playerOf(page)).getByRole('button', { name });
  await expect(button).toHaveAttribute('aria-disabled', 'true');
  await button.focus();
  const tip = page.getByRole('tooltip').filter({ hasText: reason });
  const isShown = async (): Promise<boolean> =>
    (await button.getAttribute('title'))?.includes(reason) === true || (await tip.count()) > 0;
  await expect.poll(isShown).toBe(true);
}

test('a node killed in the page makes an external client fail over', async ({ page, bridge }) => {
  const cluster = new Cluster([{ host: '127.0.0.1', port: bridge.portOf(1) }]);
  cluster.on('error', () => {});
  // The keys hash to slots 3300, 866 and 12182. Master A owns two of them and master C owns one.
  await Promise.all(['b', 'foo', 'hello'].map((key) => cluster.set(key, 'before')));
  await ui.kill(page, 'A');
  await expect(ui.rowOf(page, 'A/1')).toContainText('master');
  await Promise.all(['b', 'foo', 'hello'].map((key) => cluster.set(key, 'after')));

  expect(await cluster.get('b')).toBe('after');
  await expect(ui.nodeOf(page, 'A/1')).toContainText(/master, 5461 slots, up/);
  expect(await bridge.control('status')).toContain(`${bridge.port} A dead`);
  cluster.disconnect();
});

test('a fault injected through the control port appears in the page, which saves the commands of clients', async ({
  page,
  bridge,
}) => {
  await bridge.control('pause', String(bridge.portOf(2)));
  await expect(ui.rowOf(page, 'C')).toContainText('paused');

  await bridge.control('resume', String(bridge.portOf(2)));
  await expect(ui.rowOf(page, 'C')).not.toContainText('paused');

  await bridge.cli(['-c', 'set', 'saved', 'yes']);
  const download = await ui.downloadOf(page, () => ui.chooseMore(page, t('live.save')));

  expect(download.suggestedFilename()).toBe('workload.txt');
});

test('a live world can be rewound for viewing, but not paused, slowed or branched', async ({
  page,
  bridge,
}) => {
  expect(bridge.ready).toContain('ui=');
  await expectWhyNot(page, 'Pause', t('live.noPace'));
  await page.getByRole('button', { name: 'Speed: 1×' }).click();
  await expect(ui.menuOf(page)).toContainText(t('live.noPace'));
  await expect(ui.menuOf(page)).not.toContainText('10×');
  await page.keyboard.press('Escape');
  await expectWhyNot(page, 'Live session', t('live.noOpen'));
  await expectWhyNot(page, /^Share/, t('live.noShare'));

  await page.keyboard.press(',');
  await expect(page.getByText(t('topbar.lookingBack'), { exact: true })).toBeVisible();
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(30);
  await expect(page.getByText(like('live.past'))).toBeVisible();
  // On a busy machine the live world's last frame arrives after the text.
  let then = 0;
  const passed = async (): Promise<number> => -then + (then = await ui.clockOf(page));
  await expect.poll(passed).toBe(0);
  await ui.clickNode(page, 'B');
  await page.keyboard.press('k');
  await expect(page.getByText(t('notices.liveNoBranch'))).toBeVisible();
  expect(await ui.clockOf(page)).toBe(then);

  await ui.rangeButton(page, 'live').click();
  await expect(page.getByText(t('topbar.lookingBack'), { exact: true })).toBeHidden();
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(then);
});

test.describe('without Cluster', () => {
  test.use({
    world: { nodes: 2, flags: ['--mode', 'standalone', '--masters', '1', '--replicas', '1'] },
  });

  test('the page shows keys and replication, but not slots, failure detection or failover', async ({
    page,
  }) => {
    await expect(page.getByText(t('headline.introLive'))).toBeVisible();
    await expect(ui.nodeOf(page, 'A')).toHaveText('A, master, up');
    await expect(page.getByText('0 keys').first()).toBeVisible();
    await expect(page.getByText(t('phases.noCluster')).first()).toBeVisible();
    await expect(ui.tabOf(page, 'Slots')).toHaveCount(0);
    await ui.tabOf(page, 'Lag').first().click();
    await expect(page.getByText(t('replication.allInSync'))).toBeVisible();
    await expect(
      page.getByRole('tabpanel').filter({ hasText: t('replication.allInSync') }),
    ).toContainText(/A\/1\s*Replica of A\s*in sync/);
    await expect(page.getByText(/cluster_state|not served|Actual state/)).toHaveCount(0);
  });
});

test('a client that uses only one node gets advice, and one that breaks a setting is identified', async ({
  page,
  bridge,
}) => {
  const single = new Redis(bridge.portOf(0), '127.0.0.1');
  const asking = setInterval(() => void single.set('foo', 'x').catch(() => {}), 100);
  try {
    await ui.chooseHeadlineAction(page, 'Why?');
    await page.mouse.move(0, 0);
    const diagnosis = ui.diagnosisOf(page);
    await expect(diagnosis).toContainText(/A client in cluster mode\s*300 of 300 succeeded/);
    await diagnosis.getByRole('combobox', { name: 'Client library' }).selectOption('ioredis');
    await expect(diagnosis).toContainText(
      `Redis.Cluster([{ host: "127.0.0.1", port: ${bridge.port} }])`,
    );

    clearInterval(asking);
    await single.config('SET', 'min-replicas-to-write', '2');
    await expect(ui.headlineBarOf(page)).toContainText('Set min-replicas-to-write to 1');
    await ui
      .headlineBarOf(page)
      .getByRole('button', { name: 'Set min-replicas-to-write to 1' })
      .click();
    await expect.poll(() => single.set('b', 'x').catch(String)).toBe('OK');
  } finally {
    clearInterval(asking);
    single.disconnect();
  }
});
