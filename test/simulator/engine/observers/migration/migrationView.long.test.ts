import { beforeAll, expect, test } from 'vitest';
import { MOVING } from '../../../../../src/content/lessons/cluster/moving.ts';
import { ATOMIC_MIGRATION } from '../../../../../src/content/lessons/servers/atomicMigration.ts';
import type { Lesson } from '../../../../../src/model/formats/lessons/Lesson.ts';
import { drawingOf, shownAt } from '../../../../../src/model/formats/lessons/stepParts.ts';
import { pastOf } from '../../../../../src/model/protocol/TracePast.ts';
import { describeProgress } from '../../../../../src/page/views/picture/migration/describeMigration.ts';
import { readRequest } from '../../../../../src/page/views/picture/migration/readRequest.ts';
import {
  copyWorld,
  createTraceSink,
  migrationView,
} from '../../../../../src/simulator/engine/index.ts';
import type { World } from '../../../../../src/simulator/engine/kernel/World.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { Servers } from '../../../../../tools/screen/evidence/Servers.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { checkMigrationEnd } from '../../../../../tools/screen/tabs/judgeMigration.ts';
import { LessonBench } from '../../../../support/LessonBench.ts';
import { sampleOf } from '../../../../support/sampleOf.ts';

beforeAll(startWords);

/** Describes the drawing at each step up to `last`, and compares it with the nodes' replies. */
async function drawingsOf(lesson: Lesson, last: number, seed: number): Promise<string[]> {
  const { player, bench } = new LessonBench();
  const t = translatorFor('en');
  const drawings: string[] = [];
  await player.open(lesson, 0, seed);
  for (let at = 1; at <= last; at++) {
    const action = player.step?.actions?.[0];
    await (action ? player.act(action, true, false) : player.goOn(false, false));
    if (drawingOf(shownAt(lesson, at)) === null || player.state === null) continue;
    const { summary, events } = player.state.facts;
    const world = bench.host.session?.run.cursor.world as World;
    const view = migrationView(world, pastOf(events), -1);
    if (view === null) throw new Error(`step ${at} has no migration`);
    const servers = new Servers(copyWorld(world, createTraceSink(false)));
    for (const end of ['source', 'target'] as const)
      expect(checkMigrationEnd(view, end, servers)).toBeNull();
    const nameOf = (node = -1): string => summary.nodes[node]?.name ?? '?';
    const request = readRequest(view, [], { nodes: summary.nodes, t });
    const parts = [
      nameOf(view.source.node),
      describeProgress(view, nameOf(view.target.node), t).text,
      `map ${nameOf(view.clientMap.find((range) => view.slot <= range.last)?.node)}`,
      ...(request?.messages.map(({ node, label }) => `${nameOf(node)}: ${label}`) ?? []),
    ];
    drawings.push(parts.join(' | ').replaceAll('SET', 'GET').replaceAll('the value', 'OK'));
  }
  return drawings;
}

test.each(sampleOf([42, 1, 2, 3, 4, 5], 1))(
  'the keys move singly, and only MOVED changes the slot map, seed %i @costly',
  async (seed) => {
    expect(await drawingsOf(MOVING, 7, seed)).toEqual([
      'C | MIGRATE, key by key: D has 0 of 5 | map C',
      'C | MIGRATE, key by key: D has 1 of 5 | map C',
      'C | MIGRATE, key by key: D has 2 of 5 | map C | C: GET | C: ASK D | D: ASKING, GET',
      'C | MIGRATE, key by key: D has 2 of 5 | map C | C: GET | C: ASK D | D: ASKING, GET | D: OK',
      expect.stringContaining('C | The slot has migrated | map D | C: GET | C: MOVED D | D: GET'),
    ]);
  },
);

test('the drawing follows both kinds of migration through a failover of the source', async () => {
  expect(await drawingsOf(ATOMIC_MIGRATION, 7, 42)).toEqual(
    [
      /^B \| (?:MIGRATE|The slot has migrated)/,
      /^B\/1 \| The slot is open on only one/,
      /^B \| Atomic migration: a snapshot/,
      /^B \| The atomic migration has failed, and D will try again/,
      /^B\/1 \| Atomic migration: a snapshot/,
      /^B\/1 \| The atomic migration has completed/,
    ].map((text) => expect.stringMatching(text)),
  );
});
