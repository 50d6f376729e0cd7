import { expect, test } from 'vitest';
import { CardsSampler } from '../../../../../src/page/views/picture/cards/CardsSampler.ts';
import { ObservedRun } from '../../../../support/observedRun.ts';
import { Workspace } from '../../../../../src/page/store/session/session.ts';
import { applyTrace } from '../../../../../src/page/store/trace.ts';
import { momentOf } from '../../../../support/cardsOf.ts';

function samplerOf(run: ObservedRun, speed = 1) {
  const { session } = new Workspace();
  session.setState({ transport: { ...session.state.transport, playing: true, speed } });
  const showRun = (): void => {
    const { setup, summary, frame } = momentOf(run);
    session.setState({ setup, summary });
    session.frames.receive(frame.buffer);
    applyTrace(session, run.sink.events, false, 0);
  };
  showRun();
  const sampler = new CardsSampler(session);
  let nowMs = performance.now();
  /** Plays with ten summaries a second, and counts the changes of the model. */
  const play = (summaries: number): number =>
    Array.from({ length: summaries }, () => {
      run.to(run.world.nowUs / 1_000 + 100);
      showRun();
      return sampler.sample((nowMs += 101));
    }).filter(Boolean).length;
  return { sampler, play };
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

test('a growing pile is a figure, but a loss and each step of a ring are shown at once', () => {
  const run = new ObservedRun().to(5_000).give({ type: 'replication.delay', delayUs: 5_000_000 });
  const { sampler, play } = samplerOf(run.to(5_500));
  expect(play(20)).toBe(2);

  run.kill(0);
  play(1);

  expect(sampler.model()?.piles.at(-1)).toMatchObject({ kind: 'lost', node: 0 });
  expect(play(20)).toBeGreaterThan(8);
});
