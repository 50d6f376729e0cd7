import { stressedApplicationLinks } from './stressedApplicationLinks.ts';
import { expect, test, type Page } from '@playwright/test';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import type { RequestName, Requests } from '../../src/model/protocol/messages.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { HostBench } from '../support/hostBench.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import '../../src/simulator/engine/lua.ts';

/**
 * Commands that create a value of each type and save it, on the master that is later killed and
 * reloads its data.
 */
const COMMANDS = [
  'HSET {bar}hash field value',
  'RPUSH {bar}list a b c',
  'SADD {bar}set 1 2 member',
  'ZADD {bar}zset 1 one 2 two',
  'BGSAVE',
];
/**
 * A function library with its own state, and a script that never ends. One of the compared state
 * hashes is taken while that script is running.
 */
const SCRIPTS: readonly (readonly [atUs: number, ...argv: string[]])[] = [
  [
    2_300_000,
    'FUNCTION',
    'LOAD',
    "#!lua name=l\nlocal t = {} redis.register_function('f', function() t[{}] = math.random() ^ 0.3 end)",
  ],
  [2_400_000, 'FCALL', 'f', '0'],
  [
    6_500_000,
    'EVAL',
    "local t = {} for i = 1, 2000 do t['k' .. i] = math.sin(i) + math.log(i) * math.exp(1 / i) end while true do end",
    '0',
  ],
];
const INPUTS: readonly TimedInput[] = [
  ...COMMANDS.map((line, at) => ({
    atUs: 2_200_000 + 10_000 * at,
    input: {
      type: 'console.command',
      console: 0,
      node: 0,
      argv: line.split(' '),
      follow: false,
    } as const,
  })),
  ...SCRIPTS.map(([atUs, ...argv]) => ({
    atUs,
    input: { type: 'console.command', console: 1, node: 2, argv, follow: false } as const,
  })),
  { atUs: 3_000_000, input: { type: 'node.kill', node: 0 } },
  {
    atUs: 7_000_000,
    input: { type: 'link.cut', from: [1], to: [2, 4], ways: 'one', clients: true },
  },
  { atUs: 9_000_000, input: { type: 'node.restart', node: 0, files: 'kept' } },
  { atUs: 10_000_000, input: { type: 'link.heal', fault: 'all' } },
];
const OPENING: Requests['run.open'][0] = {
  setup: DEFAULT_RUN,
  inputs: INPUTS.toSorted((a, b) => a.atUs - b.atUs),
  atUs: 0,
};
const MOMENTS_US = [2_000_000, 6_543_210, 12_000_000, 4_000_000];

/** Sends requests to a separate worker, created from the same file that the page uses. */
async function askInBrowser(
  page: Page,
  url: string,
  requests: readonly (readonly [RequestName, unknown])[],
): Promise<readonly unknown[]> {
  return page.evaluate(
    async ([address, list]) => {
      const worker = new Worker(address, { type: 'module' });
      const answers: unknown[] = [];
      for (const [id, [name, payload]] of list.entries()) {
        answers.push(
          await new Promise((resolve) => {
            worker.onmessage = ({ data }) => {
              if (data.kind === 'answer' && data.id === id) resolve(data.answer.value);
            };
            worker.postMessage({ id, name, payload });
          }),
        );
      }
      worker.terminate();
      return answers;
    },
    [url, requests] as const,
  );
}

test("Node and Chromium reach the same states, and open each other's links", async ({ page }) => {
  const started = page.waitForEvent('worker');
  // A lesson opens paused, so the page itself uses no CPU time during the comparison.
  await page.goto('./#one-server');
  const url = (await started).url();
  const bench = new HostBench(engineApi);
  bench.get('run.open', OPENING);
  const expected = MOMENTS_US.map((atUs) => {
    bench.get('transport.seek', { atUs });
    return bench.get('run.hash', null);
  });

  const answers = await askInBrowser(page, url, [
    ['run.open', OPENING],
    ...MOMENTS_US.flatMap(
      (atUs) =>
        [
          ['transport.seek', { atUs }],
          ['run.hash', null],
        ] as const,
    ),
    ['run.link', null],
  ]);

  expect(answers.filter((one) => /^[0-9a-f]{16}$/.test(String(one)))).toEqual(expected);
  const link = String(answers.at(-1));
  expect(new HostBench(engineApi).get('run.openLink', { link })).toMatchObject({
    nowUs: MOMENTS_US.at(-1),
    shared: { isSameState: true },
  });
  const [reopened] = await askInBrowser(page, url, [
    ['run.openLink', { link: bench.get('run.link', null) }],
  ]);
  expect(reopened).toMatchObject({ shared: { isSameState: true } });
});

test.describe(() => {
  test.use({ timezoneId: 'Asia/Kathmandu', locale: 'fr-CH' });

  test('the link of an application has the same result as in Node @costly', async ({ page }) => {
    const started = page.waitForEvent('worker');
    await page.goto('./#one-server');
    const links = stressedApplicationLinks();
    const requests = links.map(({ link }) => ['run.openLink', { link }] as const);
    const opened = await askInBrowser(page, (await started).url(), requests);
    expect(opened).toMatchObject(links.map(({ expected }) => expected));
  });
});
