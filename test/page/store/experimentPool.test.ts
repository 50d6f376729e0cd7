import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runJobs } from '../../../src/analysis/runs/experiments/Workers.ts';
import { provideBackgroundHost } from '../../../src/page/store/link/backgroundHost.ts';
import {
  acquirePool,
  keepPoolWarm,
  releasePool,
} from '../../../src/page/store/manyRuns/experimentPool.ts';
import { manyRunsStore } from '../../../src/page/store/manyRuns/manyRunsStore.ts';
import { playMoreSeeds } from '../../../src/page/store/manyRuns/manyRuns.ts';
import { stopPlaying } from '../../../src/page/store/manyRuns/playQuestion.ts';
import { answered } from '../../support/manyRuns.ts';
import { workspace } from '../../support/workspace.ts';

let workers = { started: 0, ended: 0 };

beforeEach(() => {
  workers = { started: 0, ended: 0 };
  vi.stubGlobal('navigator', { hardwareConcurrency: 3 });
  provideBackgroundHost(() => {
    workers.started++;
    return { postMessage() {}, onmessage: null, onerror: null, terminate: () => workers.ended++ };
  });
});

afterEach(() => {
  vi.unstubAllGlobals();
  manyRunsStore.setState(manyRunsStore.getInitialState());
  workspace.session.setState(workspace.session.store.getInitialState());
  provideBackgroundHost(() => expect.unreachable());
});

function setPlaying(playing: boolean): void {
  workspace.session.setState(({ transport }) => ({ transport: { ...transport, playing } }));
}

test('workers are kept after an answer, replaced after a stop, and ended by their last user', () => {
  const closeView = keepPoolWarm(workspace);
  acquirePool(workspace);
  releasePool(workspace, 'finished');
  expect(workers).toEqual({ started: 3, ended: 0 });

  acquirePool(workspace);
  releasePool(workspace, 'aborted');
  expect(workers).toEqual({ started: 6, ended: 3 });

  acquirePool(workspace);
  closeView();
  expect(workers).toEqual({ started: 6, ended: 3 });
  releasePool(workspace, 'finished');
  expect(workers).toEqual({ started: 6, ended: 6 });
});

test('running more seeds keeps the finished runs', async () => {
  manyRunsStore.setState({ experiment: await answered({ seeds: 2 }), fullSeeds: 100 });

  playMoreSeeds(workspace);
  stopPlaying(workspace);

  expect(manyRunsStore.getState().experiment?.many).toMatchObject({
    done: 2,
    question: { seeds: 100 },
  });
});

test('jobs leave one core free only while the open run is playing', async () => {
  const phases = [false, true, false];
  const peaks = phases.map(() => 0);
  let running = 0;
  function* jobs() {
    for (const [phase, isPlaying] of phases.entries()) {
      setPlaying(isPlaying);
      yield* Array.from({ length: 6 }, () => phase);
    }
  }

  await runJobs(acquirePool(workspace), jobs(), async (phase) => {
    peaks[phase] = Math.max(peaks[phase] ?? 0, ++running);
    await Promise.resolve();
    running--;
    return null;
  });
  releasePool(workspace, 'finished');

  expect(peaks).toEqual([3, 2, 3]);
});
