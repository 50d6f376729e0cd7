import { beforeAll, expect, test } from 'vitest';
import { explainRace } from '../../../src/analysis/runs/explainRace.ts';
import type { LessonWorld } from '../../../src/model/formats/lessons/Lesson.ts';
import { failoversOf } from '../../../src/model/protocol/failover/episodeSources.ts';
import { describeAbsence, describeRace } from '../../../src/page/views/shared/race/describeRace.ts';
import { translatorFor } from '../../../src/text/i18n/translate.ts';
import { RecordedRun } from '../../../tools/screen/evidence/RecordedRun.ts';
import { openPage } from '../../../tools/screen/openPage.ts';
import { startWords } from '../../../tools/screen/startWords.ts';
import { judgeRaces } from '../../../tools/screen/tabs/judgeRaces.ts';
import { storyOf } from '../../support/recordedStory.ts';
import { workspace } from '../../support/workspace.ts';

beforeAll(startWords);

/** Plays a story, and checks every race against the logs and replies at each of the given times. */
function play(world: LessonWorld, script: readonly string[], timesS: readonly number[], seed = 42) {
  const { setup, inputs } = storyOf({ replicas: 2, ...world }, script, 0);
  const run = new RecordedRun({ ...setup, seed });
  for (const { atUs, input } of inputs) run.runTo(atUs).give(input);
  return timesS.map((atS) => {
    const page = openPage(workspace.session, run.runTo(Math.round(atS * 1e6)), 0);
    const judgements = judgeRaces(page.summary, run);
    expect(judgements.filter(({ why }) => why !== null)).toEqual([]);
    return { ...page.summary, failover: failoversOf(page.summary).at(-1), judgements };
  });
}

function sentencesOf(world: LessonWorld, script: readonly string[]): string {
  const [{ failover, nodes } = {}] = play(world, script, [14]);
  if (failover?.by !== 'cluster') throw new Error('there is no failover');
  const [nameOf, t] = [(node: number) => nodes?.[node]?.name ?? '', translatorFor('en')];
  const verdict = explainRace(failover);
  const absences = failover.race?.absent.map((one) => describeAbsence(one, nameOf, t)) ?? [];
  return [verdict ? describeRace(verdict, nameOf, t) : '', ...absences]
    .join(' ')
    .replaceAll(/[\u2066-\u2069]/g, '')
    .replaceAll(/\s/g, ' ');
}

test.each(['redis-7.0', 'redis-8.8', 'valkey-9.1'])(
  'the race agrees with the logs of %s at every stage',
  (server) => {
    const timesS = Array.from({ length: 20 }, (_, at) => 8 + at / 5);
    const kinds = [1, 2, 3].flatMap((seed) =>
      play({ server }, ['6 kill A'], timesS, seed).flatMap(({ judgements }) =>
        judgements.map(({ kind }) => kind),
      ),
    );
    expect(kinds).toContain('race.delay');
    expect(kinds.some((kind) => kind.startsWith('race.won.'))).toBe(true);
  },
);

test('a replica that lacks data loses because of its rank', () => {
  expect(
    sentencesOf({}, [
      '5 pause A/1',
      '5.5 A> CLIENT KILL TYPE replica',
      '6 kill A',
      '6.1 resume A/1',
    ]),
  ).toMatch(
    /^A\/2 won\. It asked for votes first, because A\/1 lacked [\d.]+ \w+ of its data, and so had a worse rank\.$/,
  );
});

test.each([
  ['5 A/1> CONFIG SET cluster-replica-no-failover yes', 'it has cluster-replica-no-failover yes'],
  ['5 kill A/1', 'it was not running'],
])('a replica cannot stand after %s', (line, why) => {
  expect(sentencesOf({}, [line, '6 kill A'])).toBe(
    `A/2 won as the only candidate. A/1 could not stand: ${why}.`,
  );
});

test('each waiting candidate has a countdown to the cron tick after its logged delay', () => {
  const states = play(
    {},
    ['6 kill A'],
    Array.from({ length: 20 }, (_, at) => 8 + at / 5),
  );
  const pairs = states.flatMap(({ failover, marks, nowUs }) =>
    (failover?.by === 'cluster' && failover.outcome === 'running'
      ? (failover.race?.candidates ?? [])
      : []
    ).flatMap((one) => {
      const leftMs = marks?.meters.find(({ node }) => node === one.node)?.delay?.leftMs;
      return leftMs === undefined
        ? []
        : leftMs - ((one.scheduledAtUs - nowUs) / 1_000 + one.delayMs);
    }),
  );
  expect(pairs.length).toBeGreaterThan(2);
  expect(Math.min(...pairs)).toBeGreaterThanOrEqual(-1);
  expect(Math.max(...pairs)).toBeLessThanOrEqual(102);
});

test.each([
  ['5 A/2> CONFIG SET replica-priority 10', 'priority', [null, null]],
  ['5 A/1> CONFIG SET replica-priority 0', null, ['priorityZero', null]],
])('a Sentinel keeps the record of its choice after %s', (line, decidedBy, ineligible) => {
  const [{ failover } = {}] = play({ kind: 'sentinel' }, [line, '6 kill A'], [40]);
  const choice = failover?.by === 'sentinels' ? failover.choice : undefined;
  expect(choice).toMatchObject({ decidedBy });
  expect(choice?.ranking[0]).toBe(2);
  expect(choice?.replicas.toSorted((a, b) => a.node - b.node).map((one) => one.ineligible)).toEqual(
    ineligible,
  );
});
