import { describe, expect, test } from 'vitest';
import { ProcessState } from '../../../src/protocol/Frame.ts';
import type { SentinelFailover, SentinelWait } from '../../../src/protocol/Summary.ts';
import { chooseHeadline } from '../../../src/analysis/headline/headline.ts';
import type { HeadlineNode } from '../../../src/analysis/headline/headlineNodes.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { NO_SENTINEL_WAIT, recordedBySentinels } from '../../support/traceFixtures.ts';

/** Builds six nodes: master A, its two replicas and three Sentinels. */
function nodes(
  changes: Readonly<Record<number, Partial<HeadlineNode>>> = {},
): readonly HeadlineNode[] {
  return Array.from({ length: 6 }, (_, node) => ({
    state: ProcessState.up,
    isMaster: node === 0,
    isSentinel: node > 2,
    master: node === 1 || node === 2 ? 0 : -1,
    slots: 0,
    isClusterOk: false,
    ...changes[node],
  }));
}

function headlineOf(all: readonly HeadlineNode[], failovers: readonly SentinelFailover[] = []) {
  const summary = { ...emptySummary, failovers };
  const past = { isScripted: false, wasBroken: true, wasCut: false, formation: null };
  return chooseHeadline({ summary, nodes: all, selected: null, isCluster: false, ...past });
}

function waiting(wait: Partial<SentinelWait>): SentinelFailover {
  const waitingFor = { ...NO_SENTINEL_WAIT, kind: 'sdown', sentinel: 3, ...wait } as const;
  const outcome = wait.kind === 'blocked' ? 'noFailover' : 'running';
  return recordedBySentinels({ outcome, winner: -1, wonAtUs: -1, writeOkAtUs: -1, waitingFor });
}

const DEAD = { state: ProcessState.killed };

describe('the status line for a master monitored by Sentinels', () => {
  test('reports each phase and suggests no action meanwhile', () => {
    const kinds = ['sdown', 'odown', 'votes', 'choice', 'promotion'] as const;
    const headlines = kinds.map((kind) => headlineOf(nodes({ 0: DEAD }), [waiting({ kind })]));

    expect(headlines.map(({ code }) => code)).toEqual([
      'sdownDead',
      'sdown',
      'electing',
      'promoting',
      'promoting',
    ]);
    expect(headlines.flatMap(({ offers }) => offers)).toEqual([]);
  });

  test('explains why the failover is blocked, and suggests the remedy before restarting the old master', () => {
    const few = waiting({ kind: 'blocked', block: 'tooFewAgree', missing: 4 });
    const ineligible = [{ node: 1, reason: 'priorityZero' }] as const;
    const never = waiting({ kind: 'blocked', block: 'noGoodReplica', ineligible });
    const later = waiting({ kind: 'retry', block: 'waitingRetry' });

    expect(headlineOf(nodes({ 0: DEAD, 4: DEAD, 5: DEAD }), [few])).toMatchObject({
      code: 'barred',
      offers: [
        { action: 'restart', node: 4 },
        { action: 'restart', node: 0 },
      ],
    });
    expect(headlineOf(nodes({ 0: DEAD }), [never])).toMatchObject({
      code: 'noEligibleReplica',
      offers: [{ action: 'restart', node: 0 }],
    });
    expect(headlineOf(nodes({ 0: DEAD }), [later])).toMatchObject({
      code: 'retrying',
      offers: [{ action: 'restart', node: 0 }],
    });
  });

  test('does not suggest a command that would lose the keys', () => {
    const empty = waiting({ kind: 'retry', block: 'emptyReplica', candidate: 1 });

    expect(headlineOf(nodes({ 0: DEAD }), [empty])).toMatchObject({
      code: 'costly',
      offers: [{ action: 'restart', node: 0 }],
    });
  });

  test('does not suggest a forced failover while the master may be alive', () => {
    const later = waiting({ kind: 'retry', block: 'waitingRetry' });

    expect(headlineOf(nodes(), [later]).offers).toEqual([]);
  });

  test('reports that a restarted old master accepts writes until it is reconfigured', () => {
    const won = recordedBySentinels();
    const promoted = { isMaster: true, master: -1 };
    const copy = { isMaster: false, master: 1 };

    expect(headlineOf(nodes({ 0: DEAD, 1: promoted }), [won]).code).toBe('replaced');
    expect(headlineOf(nodes({ 1: promoted }), [won]).code).toBe('stale');
    expect(headlineOf(nodes({ 0: copy, 1: promoted }), [won]).code).toBe('rejoined');
  });

  test('warns of too few Sentinels before the master fails', () => {
    expect(headlineOf(nodes({ 4: DEAD })).code).toBe('sentinelDown');
    expect(headlineOf(nodes({ 4: DEAD, 5: DEAD })).code).toBe('sentinelsFew');
  });
});
