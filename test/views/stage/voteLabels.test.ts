import { afterEach, expect, test } from 'vitest';
import { applyTrace, traceStore } from '../../../src/store/trace.ts';
import {
  Belief,
  ElectionPhase,
  NodeField,
  NodeRole,
  ProcessState,
} from '../../../src/protocol/Frame.ts';
import { voteLabels } from '../../../src/views/stage/voteLabels.ts';
import type { Scene } from '../../../src/views/stage/Scene.ts';
import { sentinelScene } from '../../support/sentinelScene.ts';

afterEach(() => applyTrace([], true, 0));

/**
 * Node 0 is down and node 1 is the candidate. Nodes 3 and 4 are masters, and 2 and 5 are replicas.
 */
/** @param belief the candidate's flag for its master */
function election(killed = [0], belief: number = Belief.fail): Scene {
  const scene = sentinelScene({ sentinels: [], killed });
  const { nodes } = scene.frame;
  const set = (node: number, field: number, value: number): void => {
    nodes[node * NodeField.size + field] = value;
  };
  for (const node of [1, 2, 5]) set(node, NodeField.role, NodeRole.replica);
  for (const node of [0, 3, 4]) set(node, NodeField.slots, 5_461);
  set(1, NodeField.election, ElectionPhase.votes);
  set(1, NodeField.master, 0);
  expect(nodes[NodeField.state]).toBe(killed.length > 0 ? ProcessState.killed : ProcessState.up);
  const beliefs = new Uint8Array(36);
  beliefs[6] = belief;
  return {
    ...scene,
    frame: { ...scene.frame, beliefs },
    events: () => traceStore.getState().list.events,
    isCluster: true,
    hasSinglePackets: true,
    seenBy: -1,
  };
}

const event = (seq: number, kind: 'failover.started' | 'failover.voted', node: number) => ({
  seq,
  atUs: seq,
  node,
  kind,
  cause: -1,
  facts: { candidate: 1 },
});

test('labels show which nodes may vote and which have voted', () => {
  // The vote of an earlier election does not count.
  applyTrace([event(0, 'failover.voted', 4), event(1, 'failover.started', 1)], true, 0);
  applyTrace([event(2, 'failover.voted', 3)], false, 0);
  const labels = [...voteLabels(election())].map(([node, [label]]) => [node, label?.text]);

  expect(Object.fromEntries(labels)).toEqual({
    0: 'down, still counted',
    2: 'no vote',
    3: 'voted',
    4: 'vote requested',
    5: 'no vote',
  });
});

test('a partitioned master has no vote in its own failover, but has one in a manual failover', () => {
  expect([...voteLabels(election([])).keys()]).toEqual([2, 3, 4, 5]);
  expect([...voteLabels(election([], Belief.fine)).keys()]).toEqual([0, 2, 3, 4, 5]);
});

test('vote labels are hidden at high speed', () => {
  expect(voteLabels({ ...election(), hasSinglePackets: false }).size).toBe(0);
});
