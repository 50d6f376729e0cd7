import { expect, test } from 'vitest';
import type { NodeSummary } from '../../../src/model/protocol/Summary.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { namesOf } from '../../../src/page/store/nodeNames.ts';
import { workspace } from '../../support/workspace.ts';

test('names come from the open run, and no node is shown as a dash', () => {
  const open = (...names: readonly string[]): readonly string[] => {
    const nodes = names.map((name) => ({ name }) as NodeSummary);
    workspace.session.setState({ summary: { ...emptySummary, nodes } });
    return [0, 1, 2, -1].map(namesOf(workspace.session));
  };

  expect([0, -1].map(namesOf(workspace.session))).toEqual(['–', '–']);
  expect(open('A', 'B')).toEqual(['A', 'B', '–', '–']);
  expect(open('A', 'A/1')).toEqual(['A', 'A/1', '–', '–']);
  expect(open('A', 'A/1', 'B')).toEqual(['A', 'A/1', 'B', '–']);
});
