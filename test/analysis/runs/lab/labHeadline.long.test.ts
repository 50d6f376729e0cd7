/** The files in `headlines` have the headline after each wait, and the number of outages so far. */
import { beforeAll, expect, test } from 'vitest';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { castOf } from '../../../../src/text/sentences/headline/Cast.ts';
import { formatHeadline } from '../../../../src/text/sentences/headline/headlineWords.ts';
import type { RecordedRun } from '../../../../tools/screen/evidence/RecordedRun.ts';
import { evidenceOf, wrongStatement } from '../../../../tools/screen/headline/judgeStatement.ts';
import { readHeadline } from '../../../../tools/screen/headline/readHeadline.ts';
import { TRANSCRIPTS } from '../../../support/terminal/transcripts.ts';
import { play } from './play.ts';
import { WALKS, type Step } from './walks.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

/** Compares the lab's statements with the servers' replies, and returns the headline. */
function checkPage(run: RecordedRun): string {
  const { headline, summary } = readHeadline(run);
  const { outages } = summary.availability;
  const own = [headline.lead, headline.support].filter((one) => one?.kind === 'lab');
  expect(own.filter((one) => wrongStatement(one, evidenceOf(run, summary)))).toEqual([]);
  expect(
    outages.filter(({ isOver }) => !isOver && summary.deployment.stage !== 'inService'),
  ).toEqual([]);
  const t = translatorFor('en');
  const text = formatHeadline(headline, castOf(summary), t).replaceAll(
    /[\d.]+\sm?s\b|\d+(?= ack)/g,
    '…',
  );
  return `  ${outages.length} | ${text}`;
}

test.each(Object.entries(WALKS))(
  'the headline follows the walk "%s" @costly',
  async (name, steps) => {
    const run = play([]);
    const lines = steps.map((step) => {
      play([step], run);
      if (typeof step === 'number') return checkPage(run);
      return typeof step === 'string' ? step : step.type;
    });
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`headlines/${name}.txt`);
  },
);

test.each(TRANSCRIPTS)('each step of $name has a headline', ({ steps }) => {
  const run = play([]);
  for (const { terminal, type: text, waitS } of steps.filter(({ type }) => type !== '')) {
    const input: Step =
      text === '\u0003'
        ? { type: 'terminal.key', terminal, key: 'interrupt' }
        : { type: 'terminal.type', terminal, text };
    expect(checkPage(play([input, waitS], run))).toMatch(/\.$/);
  }
});

test('an earlier failover does not return to the headline when a node is added or removed', () => {
  const start = (port: number): string =>
    `mkdir -p ${port}; redis-server --port ${port} --dir ${port} --cluster-enabled yes --cluster-node-timeout 2000 --daemonize yes`;
  const run = play([
    ...[7001, 7002, 7003, 7004, 7005, 7006, 7007].map(start),
    2,
    'redis-cli --cluster create 127.0.0.1:700{1..6} --cluster-replicas 1 --cluster-yes',
    12,
    'redis-cli -p 7001 shutdown',
    8,
    start(7001),
    10,
  ]);
  expect(checkPage(run)).toContain('The old master 7001 is now a replica');

  for (const line of [
    'add-node 127.0.0.1:7007 127.0.0.1:7002 --cluster-slave',
    'del-node 127.0.0.1:7002 $(redis-cli -p 7007 cluster myid)',
  ])
    expect(checkPage(play([40, `redis-cli --cluster ${line}`, 9], run))).toContain(
      'The cluster is up',
    );
});
