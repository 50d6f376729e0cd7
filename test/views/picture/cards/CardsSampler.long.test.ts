import { expect, test } from 'vitest';
import { FrameBuffer } from '../../../../src/store/link/FrameBuffer.ts';
import { CardsSampler } from '../../../../src/views/picture/cards/CardsSampler.ts';
import { cardNamed, momentOf } from '../../../support/cardsOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';

function samplerOf(run: ObservedRun, speed = 1) {
  const playback = { isPlaying: true, speed, slowSegment: null };
  const sampler = new CardsSampler({
    frames: new FrameBuffer(() => {}),
    isInteractive: true,
    read: () => momentOf(run),
    playback: () => playback,
    subscribe: () => () => {},
  });
  let nowMs = performance.now();
  /** Plays with ten summaries a second, and counts the changes of the model. */
  const play = (summaries: number): number =>
    Array.from({ length: summaries }, () => {
      run.to(run.world.nowUs / 1_000 + 100);
      return sampler.sample((nowMs += 101));
    }).filter(Boolean).length;
  const writes = () => {
    const model = sampler.model();
    return model && cardNamed(model, 'A').lines.find((line) => line.kind === 'writes')?.row;
  };
  return { sampler, playback, play, writes };
}

test('figures change once a second at real speed, and with every summary in slow motion', () => {
  expect(samplerOf(new ObservedRun().to(5_000)).play(20)).toBe(2);
  expect(samplerOf(new ObservedRun().to(5_000), 0.1).play(20)).toBe(20);
});

test('a kill is shown at once', () => {
  const run = new ObservedRun().to(5_000);
  const { sampler, play } = samplerOf(run);
  play(1);
  run.kill(0);

  expect(play(1)).toBe(1);
  expect(sampler.model()?.cards[0]?.look).toBe('stopped');
});

test('writes stand still under the pointer, but never hide a loss or a pause', () => {
  const run = new ObservedRun().to(5_000).give({ type: 'replication.delay', delayUs: 500_000 });
  const { sampler, playback, play, writes } = samplerOf(run);
  const held = writes();
  sampler.holdWrites(true);
  play(15);
  expect(writes()).toEqual(held);
  playback.isPlaying = false;
  play(1);
  expect(writes()).toEqual(momentOf(run).summary.lastWrites?.rows[0]);

  playback.isPlaying = true;
  run.kill(0);
  play(1);

  expect(writes()?.lost).toBeGreaterThan(0);
});

test('the pointer does not hold the writes of a replica’s previous shard', () => {
  const run = new ObservedRun({ config: { 'repl-diskless-sync-delay': '1' } }).to(5_000);
  run.type(4, `CLUSTER REPLICATE ${run.summary.nodes[0]?.id}`).to(5_010);
  const { sampler, play, writes } = samplerOf(run);
  sampler.holdWrites(true);
  play(30);

  const moved = cardNamed(sampler.model()!, 'B/1').lines.find((line) => line.kind === 'writes');
  expect(moved?.row.cells.at(-1)?.serial).toBe(writes()?.cells.at(-1)?.serial);
});
