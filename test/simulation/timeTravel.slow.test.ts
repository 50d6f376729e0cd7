/**
 * A user seeks back and forth, applies inputs and shares the run. Opening the link must reproduce
 * the same state.
 */
import { expect, test } from 'vitest';
import { SECOND_US as S } from '../../src/base/timeUnits.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import { Draw } from '../conformance/Draw.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import { HostBench } from '../support/hostBench.ts';

const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 12 }, (_, i) => i + 1);
const ACTIONS = 6;

function wander(seed: number): HostBench {
  const draw = new Draw(seed);
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 0 });
  for (let i = 0; i < ACTIONS; i++) {
    const atUs = draw.pick([1, 3, 5, 8]) * S + draw.below(1_000);
    bench.get('transport.seek', { atUs });
    if (draw.below(2) === 0) bench.host.session?.run.checkpoint();
    // The two times may have no events between them, or many.
    bench.get('transport.seek', { atUs: atUs - draw.pick([0, 1, 50, 200, 100_000]) });
    const type = draw.pick(['node.kill', 'node.kill', 'node.pause', 'node.resume'] as const);
    bench.ask('input.give', { type, node: draw.below(6) });
  }
  bench.get('transport.seek', { atUs: 9 * S });
  return bench;
}

test.each(SEEDS)(
  'a run that was branched at random reopens as it was left, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    const left = wander(seed);
    const reopened = new HostBench(engineApi);

    const opened = reopened.get('run.openLink', { link: left.get('run.link', null) });

    expect(opened).toMatchObject({ shared: { isSameState: true } });
    expect(reopened.get('run.hash', null)).toBe(left.get('run.hash', null));
  },
);
