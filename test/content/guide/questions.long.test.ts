import { expect, test } from 'vitest';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';
import { formatBytes } from '../../../src/model/base/formatQuantity.ts';
import { ERROR_RUNS } from '../../../src/content/guide/errorRuns.table.ts';
import type { LinkedRun } from '../../../src/content/guide/LinkedRun.ts';
import { QUESTION_RUNS } from '../../../src/content/guide/questionRuns.table.ts';
import { localRun } from '../../../tools/build/site/localRun.ts';
import { writeRunLinks } from '../../../tools/build/site/writeRunLinks.ts';

/** What redis-cli or the end of the log shows in each run. `…` stands for any text. */
const OUTPUTS: Readonly<Record<string, string>> = {
  'aof-rewrite': 'loaded from base file…loaded from incr file',
  'big-key': '(integer) 20000…3) (integer) 7901 4) 1) "HGETALL"',
};

/** Opens a question's link as the playground does. */
async function open(name: string) {
  const run = QUESTION_RUNS[name] as LinkedRun;
  const { payload = '', options = {} } = (await writeRunLinks({ [name]: run })).get(name) ?? {};
  const host = localRun();
  const request = { link: payload, listsCommands: 'console' in options };
  const { summary, commands = [] } = await host.ask('run.openLink', request);
  const logged = summary.nodes.findIndex((one) => one.name === options['log']);
  const lines =
    logged < 0
      ? commands.flatMap(({ node, argv, replies }) => [
          `${summary.nodes[node]?.name}>`,
          ...argv,
          ...replies.map(({ text }) => text),
        ])
      : (await host.ask('inspect.node', { node: logged, topic: 'log' })).rows
          .slice(-10)
          .map((row) => row[2]);
  return { host, summary, output: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

test('no question has the name of an error’s run', () => {
  expect(Object.keys(QUESTION_RUNS).filter((name) => name in ERROR_RUNS)).toEqual([]);
});

test.each(Object.entries(OUTPUTS))(
  'the run of %s prints what its sentence says',
  async (name, expected) => {
    const page = readDocuments().get(`guide/en/answers/${name}.md`) ?? '';
    const [, sentence = ''] = page.split(`(run:${name})`);

    const { output } = await open(name);

    const escaped = expected.replaceAll(/[.+(){}]/g, String.raw`\$&`);
    expect(output).toMatch(new RegExp(escaped.replaceAll('…', '.*')));
    for (const text of sentence.split('`').filter((_, at) => at % 2 === 1))
      expect(output).toContain(text);
  },
);

test('every heartbeat in the run of slot-count is 2.2 to 2.3 KiB', async () => {
  const { host, summary } = await open('slot-count');

  const capture = await host.ask('messages.capture', {
    fromUs: summary.nowUs - 10e6,
    toUs: summary.nowUs,
    nodes: [],
  });

  expect([...new Set(capture?.messages.map(({ bytes }) => formatBytes(bytes)))]).toEqual([
    '2.30 KiB',
    '2.20 KiB',
  ]);
});
