import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { findAnswerFigure } from '../../../../src/content/guide/answers/answerFigures.ts';
import type { Figure } from '../../../../src/model/formats/figures/Figure.ts';
import type { ToHost } from '../../../../src/model/protocol/messages.ts';
import { FigureRun, STEPWISE } from '../../../../src/page/site/figure/FigureRun.ts';
import { LocalHost } from '../../../../tools/build/site/LocalHost.ts';

const FIGURE = findAnswerFigure('replication-lag') as Figure;

/** Adds up the screen time that a figure asks for. */
class TimedHost extends LocalHost {
  seconds = 0;
  readonly pace = {
    isStepwise: () => false,
    wait: async (seconds: number) => void (this.seconds += seconds),
  };

  override postMessage(message: ToHost): void {
    if (message.name === 'transport.glide')
      for (const { seconds } of message.payload.legs) this.seconds += seconds;
    super.postMessage(message);
  }
}

test('a figure waits until it is in view, and then plays to its end within 20 s', async () => {
  const host = new TimedHost();
  const run = new FigureRun(FIGURE, host, host.pace);
  run.setInView(false);
  await run.start();
  for (let turn = 0; turn < 50; turn++) await setImmediate();
  expect([run.state.lesson?.at, host.seconds]).toEqual([0, 0]);

  run.setInView(true);
  await run.until(() => run.state.status !== 'playing');

  expect(run.state).toMatchObject({ status: 'over', lesson: { at: 3 } });
  expect(host.seconds).toSatisfy((seconds: number) => seconds >= 9 && seconds <= 20);
});

test('another value plays from the start, but keeps the step of a reader who steps', async () => {
  const host = new TimedHost();
  const playing = new FigureRun(FIGURE, host, host.pace);
  const stepping = new FigureRun(FIGURE, new LocalHost(), STEPWISE);
  for (const run of [playing, stepping]) {
    run.setInView(false);
    await run.show(3);
    expect(run.facts?.replies.at(-1)?.text).toContain('9');
    await run.choose(0);
  }

  expect(playing.state).toMatchObject({ status: 'playing', lesson: { at: 0 } });
  expect(stepping.state).toMatchObject({ status: 'over', lesson: { at: 3 } });
  expect(stepping.facts?.replies.at(-1)?.text).toContain('8');
});
