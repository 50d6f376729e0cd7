/** A course folder of release 91b1794d: a title, lesson files and a saved run. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCourse } from '../../tools/vite/readCourse.mjs';
import { playCourse } from '../../tools/build/playCourse.ts';
import { withoutEngine11Rules } from '../../src/model/formats/lessons/engine11Rules.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { HostBench } from '../support/hostBench.ts';
import { parseWithStandardMetrics, withStandardNames } from '../support/withStandardNames.ts';
import { readKept } from './keptRuns.ts';

const FOLDER = '91b1794d/course';
const LESSON_FILES = ['02 one-server.json', '03 cut-off.json', '04 quorum.json', '05 gossip.json'];
const RUN_FILE = '01 B fails over.json';

test('the course builds with all its lessons and its run', async () => {
  const course = await readCourse(join(import.meta.dirname, FOLDER));
  if (typeof course === 'string') throw new Error(course);

  expect({ ...course, lessons: course.lessons.map(withoutEngine11Rules) }).toMatchObject({
    title: { en: 'Databases II', zh: '数据库（二）' },
    // The migration from version 1 renames `atRisk` to `unreplicated` (see `migrateLesson.ts`).
    lessons: LESSON_FILES.map((file) =>
      parseWithStandardMetrics(
        withStandardNames(readKept(`${FOLDER}/${file}`)).replaceAll('"atRisk"', '"unreplicated"'),
      ),
    ),
    runs: [{ file: RUN_FILE }],
  });
  expect(playCourse(course)).toMatchObject([
    { preview: { outcome: { letter: 'B', promotions: 1 } } },
  ]);
});

test('the saved run opens like the link of the same moment', () => {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  const { link } = JSON.parse(readKept('91b1794d/links/savedRun.json')) as { link: string };
  const opened = bench.get('run.openLink', { link });
  const inputs = bench.get('branch.list', null)[0]?.inputs;
  const other = new HostBench(engineApi);
  other.returnsFrames = false;

  expect(other.get('run.openFile', { text: readKept(`${FOLDER}/${RUN_FILE}`) })).toEqual(opened);
  expect(other.get('branch.list', null)[0]?.inputs).toEqual(inputs);
});
