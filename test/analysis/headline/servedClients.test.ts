/**
 * When all processes and links are up but clients are not served, the status line must report the
 * clients' error and must not suggest another fault.
 */
import { expect, test } from 'vitest';
import { ProcessState } from '../../../src/protocol/Frame.ts';
import type { RunSummary, ActiveCause } from '../../../src/protocol/Summary.ts';
import { chooseHeadline } from '../../../src/analysis/headline/headline.ts';
import type { HeadlineNode } from '../../../src/analysis/headline/headlineNodes.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { recordedPhases } from '../../support/traceFixtures.ts';

const ALL = [0, 1, 2, 3, 4, 5];

function cause(change: Partial<ActiveCause>): ActiveCause {
  const facts = { master: -1, command: '', have: 0, need: 0, error: '', name: '' };
  return { id: 'notFollowing', stops: 'program', nodes: [0], ...facts, ...change };
}

/** Three masters with a replica each. */
function nodes(change: Partial<HeadlineNode> = {}): readonly HeadlineNode[] {
  return ALL.map((node) => ({
    state: ProcessState.up,
    isMaster: node < 3,
    master: node < 3 ? -1 : node - 3,
    slots: node < 3 ? 5_462 : 0,
    isClusterOk: true,
    ...change,
  }));
}

function headlineOf(summary: Partial<RunSummary>, there = nodes(), isCluster = true) {
  return chooseHeadline({
    summary: { ...emptySummary, ...summary },
    nodes: there,
    selected: null,
    isCluster,
    isScripted: false,
    wasBroken: true,
    wasCut: false,
    formation: null,
  });
}

const shortTimeout = cause({
  id: 'timeoutTooShort',
  stops: 'trust',
  nodes: ALL,
  have: 600,
  need: 500,
});

test('a timeout below the latency explains the resulting failovers, and no untested action is suggested', () => {
  const failovers = [recordedPhases({ outcome: 'running', winner: -1 })];
  const { code, offers } = headlineOf({ causes: [shortTimeout], failovers });

  expect(code).toBe('wronglyFailed');
  expect(offers).toEqual([]);
});

test('a client that ignores redirects is reported, and no further fault is suggested', () => {
  expect(headlineOf({ causes: [cause({})] })).toMatchObject({ code: 'notServed', offers: [] });
});

test('the cluster is reported as down when all nodes restarted without their files', () => {
  const gone = cause({ id: 'filesGone', stops: 'write', nodes: ALL });
  const strangers = nodes({ isMaster: true, master: -1, slots: 0, isClusterOk: false });
  const ledger = { ...emptySummary.ledger, lost: 9 };
  const { code, offers } = headlineOf({ causes: [gone], ledger }, strangers);

  expect(code).toBe('dissolved');
  expect(offers.map(({ action }) => action)).toEqual(['why']);
});

test('a replica that has not synced is not presented as a failover candidate', () => {
  const [master, replica] = nodes({ state: ProcessState.killed, isMaster: true, master: -1 });
  const successor = { state: ProcessState.up, isMaster: false, master: 0 };
  const headlineWith = (hasCopy: boolean) =>
    headlineOf(
      {},
      [master as HeadlineNode, { ...(replica as HeadlineNode), ...successor, hasCopy }],
      false,
    );

  expect(headlineWith(true).code).toBe('downWithReplica');
  expect(headlineWith(false).code).toBe('downWithoutReplica');
  expect(headlineWith(false).offers[0]).toEqual({ action: 'restart', node: 0 });
});
