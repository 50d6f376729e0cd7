import { expect, test } from 'vitest';
import { engineApi } from '../../src/engine/engineApi.ts';
import { HostBench } from '../support/hostBench.ts';
import { runOf } from '../support/pairs/pairBench.ts';

test.each([20, 210, 450])(
  'of %i commands queued at once, the last 20 are listed with their replies',
  (count) => {
    const { setup } = runOf([], 'mode standalone; replicas 0; rate 1');
    const words = Array.from({ length: count }, (_, at) => `word${at}`);
    const inputs = words.map((word) => ({
      atUs: 1_000_000,
      input: {
        type: 'console.command',
        console: 0,
        node: 0,
        argv: ['ECHO', word],
        follow: false,
      } as const,
    }));
    const bench = new HostBench(engineApi);
    bench.get('view.subscribe', {
      beliefs: false,
      packets: false,
      slots: false,
      seenBy: -1,
      typed: true,
    });

    bench.get('run.open', { setup, inputs, atUs: 3_000_000 });
    bench.wait(1_000);

    expect(bench.events('summary').at(-1)?.typed?.commands).toEqual(
      words.slice(-20).map((word) => ({
        node: 0,
        argv: ['ECHO', word],
        replies: [{ text: `"${word}"`, isError: false }],
      })),
    );
  },
);
