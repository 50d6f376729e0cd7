import { beforeEach, expect, test } from 'vitest';
import {
  clearSelection,
  keepSelected,
  selectGroup,
  selectionStore,
  selectNode,
} from '../../../src/page/store/selection.ts';
import { workspace } from '../../support/workspace.ts';

const nodesOf = (length: number) => Array.from({ length }, () => ({}));

beforeEach(() => clearSelection(workspace.session));

test('rewinding to before a node joined deselects it', () => {
  selectNode(workspace.session, 6);
  keepSelected(workspace.session, nodesOf(7));
  expect(selectionStore.get(workspace.session).node).toBe(6);
  keepSelected(workspace.session, nodesOf(6));
  expect(selectionStore.get(workspace.session)).toMatchObject({ node: null, group: [] });
});

test('a group selection keeps the nodes that still exist', () => {
  selectGroup(workspace.session, [1, 6, 2]);
  keepSelected(workspace.session, nodesOf(6));
  expect(selectionStore.get(workspace.session)).toMatchObject({ node: 1, group: [1, 2] });
});

test('a removed node is deselected', () => {
  selectNode(workspace.session, 1);
  keepSelected(workspace.session, [{}, { membership: 'removed' }]);
  expect(selectionStore.get(workspace.session).node).toBeNull();
});
