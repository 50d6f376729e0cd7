import { afterEach, expect, test } from 'vitest';
import { english } from '../../../../src/page/app/strings/words.ts';
import { readFacts } from '../../../../src/page/store/nodeFacts.ts';
import { NodeField, NodeRole } from '../../../../src/model/protocol/Frame.ts';
import { describeNode } from '../../../../src/page/views/picture/describeNode.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { emptySummary } from '../../../support/emptySummary.ts';
import { sentinelView } from '../../../support/sentinelView.ts';
import { fakeRun } from '../../../support/traceFixtures.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { workspace } from '../../../support/workspace.ts';

addStrings('en', english);
const { nodes } = fakeRun(1, 0);
const facts = readFacts(new Float64Array(NodeField.size), 0);

afterEach(() => workspace.session.setState({ setup: null, summary: null }));

function descriptionOf(mode: 'cluster' | 'standalone'): string {
  const config = { 'cluster-enabled': mode === 'cluster' ? 'yes' : 'no' };
  workspace.session.setState({ setup: { ...DEFAULT_RUN, config } });
  return describeNode(workspace.session, translatorFor('en'), 0, facts, nodes);
}

test('a cluster master is described with its slots, and a standalone server without', () => {
  expect(descriptionOf('cluster')).toBe('A, master, no slots, up');
  expect(descriptionOf('standalone')).toBe('A, master, up');
});

test('a Sentinel is described with its view of its least healthy master', () => {
  const fields = new Float64Array(NodeField.size);
  fields[NodeField.role] = NodeRole.sentinel;
  const sentinels = [
    sentinelView({ node: 0, master: 0 }),
    sentinelView({ node: 0, master: 1, isSdown: true }),
  ];
  const watched = fakeRun(2, 0).nodes;
  workspace.session.setState({ summary: { ...emptySummary, nodes: watched, sentinels } });
  const sentence = describeNode(
    workspace.session,
    translatorFor('en'),
    0,
    readFacts(fields, 0),
    nodes,
  );
  expect(sentence).toBe('A, Sentinel, up, B is down (SDOWN)');
});
