/** Plants false claims in a page, and expects the check of the screen to reject each of them. */
import { beforeAll, describe, expect, test } from 'vitest';
import { NO_HEADLINE } from '../../../src/analysis/runs/headline/headline.ts';
import type { Statement } from '../../../src/analysis/runs/headline/Statement.ts';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import { expandSetup } from '../../../src/model/formats/setup/expandSetup.ts';
import type { CountedSetup } from '../../../src/model/protocol/CountedSetup.ts';
import type { FailoverPhases } from '../../../src/model/protocol/failover/Failover.ts';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP } from '../../../src/model/formats/setup/sentinelSetup.ts';
import { say, type Phrase } from '../../../src/page/views/picture/cards/Phrase.ts';
import { readCards } from '../../../src/page/views/picture/cards/readCards.ts';
import { judgeCards } from '../../../tools/screen/cards/judgeCards.ts';
import { wrongOutage } from '../../../tools/screen/evidence/outages.ts';
import { RecordedRun } from '../../../tools/screen/evidence/RecordedRun.ts';
import { judgeHeadline, wrongLength } from '../../../tools/screen/headline/judgeHeadline.ts';
import { wrongPrediction } from '../../../tools/screen/headline/judgePrediction.ts';
import { evidenceOf, wrongStatement } from '../../../tools/screen/headline/judgeStatement.ts';
import { readHeadline } from '../../../tools/screen/headline/readHeadline.ts';
import { NO_CHECK, type Judgement } from '../../../tools/screen/Judgement.ts';
import { openPage } from '../../../tools/screen/openPage.ts';
import { PhraseBook } from '../../../tools/screen/PhraseBook.ts';
import { judgeTimeline } from '../../../tools/screen/timeline/judgeTimeline.ts';
import {
  readShownTimeline,
  type ShownTimeline,
} from '../../../tools/screen/timeline/readShownTimeline.ts';
import { partition, restart } from '../../support/overviewOf.ts';
import { startWords } from '../../../tools/screen/startWords.ts';
import { failoversOf } from '../../../src/model/protocol/failover/episodeSources.ts';
import { workspace } from '../../support/workspace.ts';

const [A, A1, A2] = [0, 1, 2];

beforeAll(startWords);

/** Kills A after 4 s, and pauses the run at a later time. */
function afterKill(base: CountedSetup, atS: number): RecordedRun {
  const workload = { ...base.workload, clients: 2, ratePerSecond: 20, keySpace: 1_000_000 };
  const run = new RecordedRun(expandSetup({ ...base, workload }), 5 * SECOND_US);
  run.runTo(4 * SECOND_US).give({ type: 'node.kill', node: A });
  return run.runTo(atS * SECOND_US);
}

function whyFalse(statement: Statement, run: RecordedRun): string | null {
  return wrongStatement(statement, evidenceOf(run, readHeadline(run).summary));
}

function reasonsIn(judgements: readonly Judgement[]): readonly string[] {
  return judgements.flatMap(({ why }) => why ?? []);
}

describe('after two failovers under Sentinel', () => {
  function twoFailovers(): { run: RecordedRun; first: number; second: number } {
    const run = afterKill(SENTINEL_SETUP, 10);
    const [first, second] = run.now.isMaster(A1) ? [A1, A2] : [A2, A1];
    run.give(partition([first]));
    return { run: run.runTo(17 * SECOND_US), first, second };
  }

  test('the first winner is no longer the master', () => {
    const { run, first, second } = twoFailovers();
    const replaced = { kind: 'replaced', isManual: false, outageUs: null } as const;

    expect(whyFalse({ ...replaced, master: A, winner: first }, run)).toMatch(
      /no longer the current master/,
    );
    expect(whyFalse({ ...replaced, master: first, winner: second }, run)).toBeNull();
  });

  test('a restart does not lose the writes that were lost before it @costly', () => {
    const { run } = twoFailovers();
    run.give({ type: 'link.heal', fault: 'all' });
    const { most: lost } = run.runTo(33 * SECOND_US).writes.count('lost');
    const effect = { lostWrites: 0, savedWrites: 0, recoveryByWaitingUs: null, addsMaster: false };
    const prediction = { inputs: [restart(A)], servedAfterUs: 0, lost, atRisk: 0, effect };

    expect(lost).toBeGreaterThan(0);
    expect(wrongPrediction(prediction, run)).toBeNull();
    expect(wrongPrediction({ ...prediction, effect: { ...effect, lostWrites: lost } }, run)).toBe(
      'the number of writes that it loses is 0',
    );
  });
});

describe('half a second after a master is killed', () => {
  const run = afterKill(DEFAULT_SETUP, 4.5);

  test('false statements of the headline are rejected', () => {
    const failover = failoversOf(readHeadline(run).summary)[0] as FailoverPhases;
    const wait = { kind: 'wait', failover, masters: [A] } as const;

    expect(whyFalse({ ...wait, step: 'timeoutDown' }, run)).toBeNull();
    expect(whyFalse({ ...wait, step: 'agreement' }, run)).toMatch(/no running node has marked it/);
    expect(whyFalse({ ...wait, step: 'noReplica' }, run)).toBe('it has a running replica');
    expect(whyFalse({ kind: 'allUp' }, run)).toBe('A is not running');
    expect(whyFalse({ kind: 'atRisk', count: 5 }, run)).toMatch(/0 writes are at risk/);
    expect(whyFalse({ kind: 'noRollback', server: 'redis-7.0' }, run)).toBe(NO_CHECK);
  });

  test('a headline that leaves out the outage is rejected', () => {
    const shown = { ...readHeadline(run), headline: NO_HEADLINE };

    expect(reasonsIn(judgeHeadline(shown, '', evidenceOf(run, shown.summary)))).toEqual([
      'writes to shard 0 fail',
    ]);
  });

  test.each<[Phrase, string]>([
    [say('cards.role_replicaOf', 'plain', { name: 'A' }), 'its master in ROLE is no node'],
    [say('cards.paused'), 'its process is running'],
    [say('cards.seesFail', 'plain', { names: 'A' }), 'its CLUSTER NODES has fail for []'],
    [say('cards.lost', 'lost', { count: 3 }), 'the number of its writes that are lost is 0'],
    [say('cards.refuses', 'failed', { error: 'CLUSTERDOWN' }), 'its reply to a write is OK'],
    [say('cards.irreplaceable'), ''],
    [say('cards.dropNew'), NO_CHECK],
  ])('the card of another master is checked: %j', (phrase, why) => {
    const model = readCards(openPage(workspace.session, run));
    const cards = model.cards.map((card) =>
      card.name === 'B' ? { ...card, badges: [{ ...phrase, rank: 0 }] } : card,
    );

    expect(reasonsIn(judgeCards({ ...model, cards }, run)).join()).toBe(why);
  });
});

describe('after a failover in a cluster', () => {
  const run = afterKill(DEFAULT_SETUP, 10);

  function reasonsAfter(
    change: (shown: ShownTimeline, book: PhraseBook) => Partial<ShownTimeline['data']>,
  ): string {
    const [{ summary }, book] = [openPage(workspace.session, run), new PhraseBook('en')];
    const shown = readShownTimeline(
      workspace.session,
      summary,
      book.t,
      false,
      null,
    ) as ShownTimeline;
    const data = { ...shown.data, ...change(shown, book) };
    return reasonsIn(judgeTimeline({ ...shown, data }, summary, run, book)).join();
  }

  test('false claims of the timeline are rejected', () => {
    const green = { fromUs: 0, toUs: Infinity, look: 'served', labels: [] } as const;

    expect(reasonsAfter(() => ({}))).toBe('');
    expect(reasonsAfter(() => ({ requests: [{ title: 'Writes', spans: [green] }] }))).toMatch(
      /hides the outage/,
    );
    expect(
      reasonsAfter((_, { t }) => ({
        marks: [
          {
            value: 4 * SECOND_US,
            label: t('failover.start_paused', { names: 'A' }),
            look: 'event',
          },
        ],
      })),
    ).toBe('there is no fault.pause then');
    expect(
      reasonsAfter(({ data }) => ({
        phaseTracks: data.phaseTracks.slice(0, 1).map((one) => ({ ...one, endUs: one.endUs + 1 })),
      })),
    ).toMatch(/no log has node.pfail/);
  });

  test('an outage that is too short or too long is rejected', () => {
    const [outage] = readHeadline(run).summary.availability.outages;
    if (outage === undefined) throw new Error('there is no outage');

    expect(wrongOutage(run, outage)).toBeNull();
    expect(wrongOutage(run, { ...outage, fromUs: outage.fromUs + 1_000 })).toMatch(/also fail/);
    expect(wrongOutage(run, { ...outage, toUs: outage.toUs - SECOND_US })).toMatch(/also fail/);
  });
});

test('a headline of three sentences or 35 words is rejected', () => {
  expect(wrongLength('A is down. It took 1.5 s.')).toBeNull();
  expect(wrongLength('A is down. B is down. C is down.')).toBe('it has 9 words in 3 sentences');
  expect(wrongLength(`${'word '.repeat(34)}end.`)).toBe('it has 35 words in 1 sentences');
});

test.each(['en', 'zh-CN'] as const)('a missing string or value is found in %s', (language) => {
  const book = new PhraseBook(language);

  expect(book.flawIn(book.t('cards.role_replicaOf', { name: 'A' }))).toBeNull();
  expect(book.flawIn(book.t('cards.role_replicaOf'))).toMatch(/a value is missing/);
  expect(book.flawIn(`It is ${book.t('cards.none' as 'cards.leader')}.`)).toMatch(/has no string/);
});
