import { beforeAll, expect, test } from 'vitest';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { readCard } from '../../../../src/page/store/saved/readCard.ts';
import { userActions } from '../../../../src/page/store/undo/userActions.ts';
import { describeRun, runTitle } from '../../../../src/page/views/dialogs/savedRuns/runTitle.ts';
import { currentWords } from '../../../../src/page/views/shared/language/useT.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

function titleAfter(inputs: readonly WorldInput[], name = ''): string {
  const actions = userActions(inputs.map((input, atUs) => ({ atUs, input })));
  const description = describeRun(actions, [{ name: 'A' }, { name: 'B' }], currentWords());
  return runTitle(readCard('k', { name, scenario: 'custom', description }));
}

const kill = (node: number): WorldInput => ({ type: 'node.kill', node });

test('unnamed runs are titled by their size and first actions', () => {
  expect(titleAfter([])).toBe('Custom setup · 2 nodes');
  expect(titleAfter([kill(1)])).toMatch(/^Custom setup · 2 nodes · Kill\b.*B\)?$/);
  expect(titleAfter([kill(0), kill(1), kill(0)])).toMatch(/A.* · Kill.*B.* · 3 actions in total$/);
  expect(titleAfter([kill(1)], 'Mine')).toBe('Mine');
});

test('a run that was saved without a description has the title of its scenario', () => {
  expect(runTitle(readCard('k', { scenario: 'custom' }))).toBe('Custom setup');
});
