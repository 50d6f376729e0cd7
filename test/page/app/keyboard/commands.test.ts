import { afterEach, expect, test } from 'vitest';
import { commands } from '../../../../src/page/app/keyboard/commands.ts';
import { english } from '../../../../src/page/app/strings/words.ts';
import { layoutStore } from '../../../../src/page/store/layout.ts';
import { nodeFactsStore } from '../../../../src/page/store/nodeFacts.ts';
import { clearSelection, selectGroup, selectNode } from '../../../../src/page/store/selection.ts';
import { emptySummary } from '../../../support/emptySummary.ts';
import { fakeRun } from '../../../support/traceFixtures.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';

addStrings('en', english);

function names(): readonly string[] {
  return commands(workspace, translatorFor('en')).map((command) => command.name);
}

afterEach(() => {
  replaceWorkspace();
  clearSelection(workspace.session);
});

test('fault commands in the palette name their target, so all names are unique', () => {
  workspace.session.setState({ summary: { ...emptySummary, ...fakeRun(3, 1) } });
  selectNode(workspace.session, 2);
  expect(names()).toContain('Kill: B');
  expect(names()).toContain('Pause: B');
  selectGroup(workspace.session, [0, 1]);
  expect(names()).toContain('Kill: on 2 nodes');
  selectNode(workspace.session, null);
  expect(names()).toContain('Kill: …');
  expect(new Set(names()).size).toBe(names().length);
});

test('the Sentinel view is offered only in runs with Sentinels', () => {
  const { nodes, ...run } = fakeRun(1, 1);
  const summary = { ...emptySummary, ...run, nodes };
  workspace.session.setState({ summary });
  expect(names()).not.toContain('Show Sentinels');

  const sentinel = { ...nodes[0], kind: 'sentinel', name: 'S1' };
  workspace.session.setState({ summary: { ...summary, nodes: [...nodes, sentinel] } as never });
  expect(names()).toContain('Show Sentinels');
});

test('a cluster can gain a shard, and any other deployment a Sentinel', () => {
  const summary = { ...emptySummary, ...fakeRun(1, 1) };
  const additions = () => names().filter((name) => /^Add a (shard|Sentinel)$/.test(name));
  workspace.session.setState({ summary });
  expect(additions()).toEqual(['Add a Sentinel']);

  workspace.session.setState({ summary: { ...summary, slots: { ranges: [], sides: [] } } });
  expect(additions()).toEqual(['Add a shard']);
});

test('views of replicas and clients are offered only if the run has them', () => {
  const views = (): readonly string[] =>
    names().filter((name) => /^Show (Lag|Clients)$/.test(name));
  workspace.session.setState({ summary: { ...emptySummary, ...fakeRun(3, 0) } });
  expect(views()).toEqual([]);

  // A master that was made a replica by a command.
  nodeFactsStore.set(workspace.session, {
    facts: [{ isMaster: false, isSentinel: false }] as never,
  });
  expect(views()).toEqual(['Show Lag']);
  nodeFactsStore.set(workspace.session, { facts: [] });

  const clients = { ...emptySummary.clients, clients: 1 };
  workspace.session.setState({ summary: { ...emptySummary, ...fakeRun(3, 1), clients } });
  expect(views()).toEqual(['Show Lag', 'Show Clients']);
});

test.each(['supervisor', 'kubern'])(
  'searching for "%s" leads to the section on restarts',
  (word) => {
    const [found, ...others] = commands(workspace, translatorFor('en')).filter(({ name }) =>
      name.toLowerCase().includes(word),
    );
    found?.run();

    expect(others).toEqual([]);
    expect(layoutStore.getState()).toMatchObject({ dialog: 'setup', setupSection: 'restarts' });
  },
);
