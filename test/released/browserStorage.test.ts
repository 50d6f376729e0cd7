/**
 * Checks the data that released pages left in a browser: saved runs in IndexedDB and lesson
 * progress in localStorage.
 */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { LESSONS } from '../../src/content/lessons/courses.ts';
import { readCard } from '../../src/page/store/saved/readCard.ts';
import { lessonProgress } from '../../src/page/store/lesson/lessonsDone.ts';
import { HostBench } from '../support/hostBench.ts';
import { KEPT_BROWSERS } from './keptRuns.ts';
import { stubLocalStorage } from '../support/stubLocalStorage.ts';

describe.each(KEPT_BROWSERS)('release $release', ({ database, storage, engineVersion }) => {
  test.each(Object.entries(database.runs))(
    'saved run %s keeps its card and opens',
    (key, stored) => {
      const bench = new HostBench(engineApi);
      bench.returnsFrames = false;
      const card = readCard(key, stored);

      const { setup, shared } = bench.get('run.openFile', { text: database.runFiles[key] ?? '' });

      expect(card).toMatchObject(stored as object);
      expect(setup.scenario).toBe(card.scenario);
      expect(shared).toMatchObject({ engineVersion, dropped: [] });
      expect(shared?.found.masters).toEqual(shared?.expected?.masters);
      expect(bench.get('branch.list', null)[0]?.inputs).toMatchObject([{ input: { node: 0 } }]);
    },
  );

  test('lesson progress is read, and names lessons that exist', () => {
    stubLocalStorage({ getItem: (key: string) => storage[key] ?? null });
    onTestFinished(() => void vi.unstubAllGlobals());

    expect(lessonProgress()).toEqual({ done: ['takeover'], begun: { name: 'cut-off', step: 2 } });
    expect(LESSONS.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['takeover', 'cut-off']),
    );
  });
});
