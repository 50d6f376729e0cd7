/** The state of the page in each picture of the manual, by the name of its file in `docs/pictures`. */
import { PLOT_QUESTION } from './measurePlot.ts';
import type { Page } from '@playwright/test';
import * as ui from '../../test/e2e/ui.ts';

export interface PicturedRun {
  readonly settings?: string;
  readonly faults?: readonly string[];
  readonly atS: number;
  /** The end of its link, such as `?console`. */
  readonly options?: string;
}

type Act = (page: Page) => Promise<unknown>;

interface ManualPicture {
  /** A paused run, or the end of an address. */
  readonly opens: PicturedRun | string;
  readonly act?: Act;
  /** A selector for a result that arrives later. */
  readonly shows?: string;
}

function press(name: string): Act {
  return (page) => page.getByRole('button', { name }).first().click();
}

function showTab(name: string): Act {
  return (page) => ui.openTab(page, name);
}

async function buildClusterInLab(page: Page): Promise<void> {
  const type = async (terminal: number, text: string, until: string): Promise<void> => {
    const region = page.getByRole('region', { name: `Terminal ${terminal}` });
    await region.getByRole('textbox').fill(text);
    await region.getByRole('textbox').press('Enter');
    await region.locator('[data-output]', { hasText: until }).last().waitFor();
  };
  const lines = [
    'for port in {7000..7005}; do',
    '  mkdir $port',
    '  redis-server --port $port --dir $port --cluster-enabled yes \\',
    '    --cluster-node-timeout 5000 --daemonize yes --logfile redis.log',
    'done',
    'redis-cli --cluster create 127.0.0.1:700{0..5} --cluster-replicas 1 --cluster-yes',
    'sleep 10; redis-cli -c -p 7000 set city Oslo',
    'sleep 1; redis-cli -p 7002 shutdown',
  ];
  await type(1, lines.join('\n'), 'slots covered');
  await press('New terminal')(page);
  await type(2, `watch 'redis-cli -p 7000 cluster nodes | cut -d" " -f2,3,8,9'`, 'myself');
}

const COMPOSE = `services:
  store:
    image: redis:7.2
  standby:
    image: redis:7.2
    command: redis-server --replicaof store 6379
  sentinel:
    image: bitnami/redis-sentinel:7.2
    deploy: { replicas: 1 }
    environment: [REDIS_MASTER_HOST=store, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=10000]
`;

async function testComposeFile(page: Page): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    `((data) => (data.items.add(new File([${JSON.stringify(COMPOSE)}], 'compose.yml')), data))(new DataTransfer())`,
  );
  await page.dispatchEvent('main', 'drop', { dataTransfer });
  await press('Test this fix')(page);
}

const TESTED_REMEDY = '[data-main][aria-describedby]';
const DELAY = '3 delay replication by 500 ms';
const FAILOVER: PicturedRun = { faults: [DELAY, '8 kill A'], atS: 14 };
const PARTITION: PicturedRun = { faults: ['6 cut A, B/1 from A/1, B, C, C/1'], atS: 11 };
const BLOCKED: PicturedRun = { faults: ['6 kill A', '6 kill B'], atS: 16 };
const HOT_KEY: PicturedRun = { settings: 'server-size small; traffic hot; rate 9000', atS: 8 };

export const MANUAL_PICTURES: Readonly<Record<string, ManualPicture>> = {
  build: { opens: { faults: ['4 add shard'], atS: 12 } },
  load: { opens: HOT_KEY, act: press('Change the traffic'), shows: TESTED_REMEDY },
  failover: { opens: FAILOVER },
  learn: { opens: '#learn', shows: 'a[href*="answers/"]' },
  test: { opens: { atS: 1 }, act: testComposeFile, shows: 'table[aria-busy="false"]' },
  partition: { opens: PARTITION },
  diagnosis: {
    opens: BLOCKED,
    act: async (page) => {
      await page.locator(TESTED_REMEDY).waitFor();
      await ui.headlineActionsOf(page).locator('[aria-haspopup="menu"]').click();
      await ui.whyItem(page).click();
    },
  },
  lag: { opens: { faults: [DELAY], atS: 9 } },
  slots: { opens: HOT_KEY, act: showTab('Slots') },
  replication: {
    opens: { settings: 'mode sentinel', faults: ['10 cut A from A/2'], atS: 17 },
    act: showTab('Lag'),
  },
  sentinels: {
    opens: { settings: 'mode sentinel', faults: ['12 kill A'], atS: 15 },
    act: showTab('Sentinels'),
  },
  persistence: {
    opens: { settings: 'mode sentinel; appendonly yes', atS: 9.7 },
    act: showTab('Persistence'),
  },
  gossip: {
    opens: { faults: ['8 pause A'], atS: 9.9, options: '?tab=gossip' },
    act: press('Next news'),
    shows: '[data-message][aria-pressed="true"]',
  },
  clients: { opens: FAILOVER, act: showTab('Clients') },
  messages: { opens: FAILOVER, act: showTab('Messages') },
  compare: {
    opens: FAILOVER,
    act: async (page) => {
      await ui.command(page, 'Compare');
      await page.getByText('With Valkey').first().waitFor();
      await page.keyboard.press('End');
    },
  },
  'many-runs': {
    opens: `#ask.${Buffer.from(JSON.stringify(PLOT_QUESTION)).toString('base64url')}`,
    shows: '[data-testid="verdict"][aria-busy="false"]',
  },
  large: {
    shows: '[data-form="large"] canvas',
    opens: { settings: 'masters 45; sites 3', faults: ['3 power off site 3'], atS: 6 },
  },
  application: {
    opens: {
      settings: 'mode sentinel; application queue-brpop',
      faults: ['5 lose reply to BRPOP', '12 finish the application'],
      atS: 30,
    },
    act: (page) => ui.command(page, 'Application'),
  },
  terminal: {
    opens: '#lab',
    act: buildClusterInLab,
    shows: '[data-output]:has-text("master,fail ")',
  },
  embed: { opens: '?embed#takeover' },
  lesson: {
    opens: '#one-server/3',
    act: (page) => page.keyboard.press('z'),
  },
  challenge: { opens: '#master-stays-down' },
};

/** The front page's link preview, `public/preview.jpg`. */
export const LINK_PREVIEW: ManualPicture = {
  opens: { faults: [DELAY, '8 kill A'], atS: 9.6 },
};
