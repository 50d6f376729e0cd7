import { expect, test } from 'vitest';
import type { TimedInput, WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { crashOf, latestCrash } from '../../../src/page/store/crashes.ts';
import { workspace } from '../../support/workspace.ts';

const crash = (process: number): WorldInput => ({
  type: 'process.crash',
  process,
  events: 1,
  error: 'too deep',
  words: [],
});

function at(nowUs: number, ...inputs: TimedInput[]) {
  const { transport } = workspace.session.store.getInitialState();
  const branch = { id: 0, parent: -1, forkedAtUs: 0, headUs: 99, inputs };
  return { branches: [branch], transport: { ...transport, nowUs } };
}

test('a crash is reported from the time at which it happened', () => {
  const inputs = [{ atUs: 10, input: crash(2) }];

  expect(latestCrash(at(9, ...inputs))).toBeNull();
  expect(latestCrash(at(10, ...inputs))).toMatchObject({ process: 2 });
});

test('a crash is not reported for a node that was restarted or killed afterwards', () => {
  const restart: WorldInput = { type: 'node.restart', node: 2, files: 'kept' };
  const inputs = [
    { atUs: 10, input: crash(2) },
    { atUs: 20, input: restart },
  ];

  expect(crashOf(at(15, ...inputs), 2)).toMatchObject({ process: 2 });
  expect(crashOf(at(20, ...inputs), 2)).toBeNull();
  expect(crashOf(at(15, ...inputs), 1)).toBeNull();
  expect(latestCrash(at(15, ...inputs))).toMatchObject({ process: 2 });
  expect(latestCrash(at(20, ...inputs))).toBeNull();
});
