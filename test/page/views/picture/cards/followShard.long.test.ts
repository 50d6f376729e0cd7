import { expect, onTestFinished, test, vi } from 'vitest';
import type { WorkerPort } from '../../../../../src/page/store/link/WorkerLink.ts';
import { selectGroup, selectNode } from '../../../../../src/page/store/selection.ts';
import {
  followShard,
  newlyTroubled,
} from '../../../../../src/page/views/picture/cards/followShard.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { marks } from '../../../../../src/simulator/engine/observers/marks/marks.ts';
import { nodeData } from '../../../../../src/simulator/engine/observers/nodeData.ts';
import { momentOf } from '../../../../support/cardsOf.ts';
import { ObservedRun } from '../../../../support/observedRun.ts';
import { replaceWorkspace, workspace } from '../../../../support/workspace.ts';
import { connectHost } from '../../../../../src/page/store/session/connectHost.ts';

test('the picture turns to a shard that fails, but not in the middle of another failover', () => {
  const run = new ObservedRun({ topology: { masters: 5 } }).to(5_000);
  const [b = 0, c = 0] = [1, 2].map((shard) => run.summary.shards[shard]?.nodes[0]);
  const healthy = momentOf(run).summary;
  const bDown = momentOf(run.kill(b).to(5_100), b).summary;
  const bothDown = momentOf(run.kill(c).to(5_200), b).summary;

  expect(newlyTroubled(null, healthy)).toBeUndefined();
  expect(newlyTroubled(healthy, bDown)).toBe(b);
  expect(newlyTroubled(bDown, bothDown)).toBeUndefined();
});

test('the picture turns to the shard of a typed write', () => {
  const run = new ObservedRun().to(5_000);
  const before = momentOf(run).summary;
  const argv = ['SET', 'user:1', 'x'];
  run.give({ type: 'console.command', console: 0, node: 0, argv, follow: true }).to(5_100);

  expect(run.summary.nodes[newlyTroubled(before, momentOf(run).summary) ?? -1]?.name).toBe('B');
});

test('the picture stops following a node that is removed', () => {
  const postMessage = vi.fn<WorkerPort['postMessage']>();
  void connectHost(workspace, { postMessage, onmessage: null, onerror: null });
  onTestFinished(replaceWorkspace);
  const { summary } = new ObservedRun().to(100);
  workspace.session.setState({ summary });
  selectNode(workspace.session, 2);
  onTestFinished(followShard(workspace.session));
  expect(postMessage.mock.lastCall?.[0]).toMatchObject({ payload: { writesOf: 2 } });

  const nodes = summary.nodes.with(2, { ...summary.nodes[2]!, membership: 'removed' });
  workspace.session.setState({ summary: { ...summary, nodes } });

  expect(postMessage.mock.lastCall?.[0]).toMatchObject({ payload: { writesOf: 0 } });
});

const largeRun = () => new ObservedRun({ topology: { masters: 31 }, workload: { clients: 0 } });

test('a large cluster follows up to four selected shards, and otherwise the one in trouble', () => {
  const postMessage = vi.fn<WorkerPort['postMessage']>();
  void connectHost(workspace, { postMessage, onmessage: null, onerror: null });
  onTestFinished(replaceWorkspace);
  const request = () => postMessage.mock.lastCall?.[0];
  const run = largeRun().to(3_000);
  workspace.session.setState({ summary: run.summary });
  onTestFinished(followShard(workspace.session));

  // Node 32 is the replica of node 1.
  selectGroup(workspace.session, [1, 32, 2, 3, 4, 5]);
  workspace.session.setState({ summary: run.kill(9).to(3_100).summary });
  expect(request()).toMatchObject({ payload: { writesOf: 1, alsoWritesOf: [2, 3, 4] } });

  selectNode(workspace.session, null);
  expect(request()).toMatchObject({ payload: { writesOf: 9 } });
  expect(request()).not.toHaveProperty('payload.alsoWritesOf');
});

test('a large cluster has cards and marks for every followed shard', () => {
  const run = largeRun().to(100);
  const moment = momentOf(run);
  const summary = {
    ...moment.summary,
    marks: marks(run.world, run.sink.events, { writesOf: 1, alsoWritesOf: [35] }),
    nodeData: nodeData(run.world, 1, 35),
  };
  const names = readCards({ ...moment, summary }).cards.map(({ name }) => name);

  expect(names).toEqual(['B', 'E', 'B/1', 'E/1']);
  expect(summary.marks.replicas.map(({ node }) => node)).toEqual([32, 35]);
});
