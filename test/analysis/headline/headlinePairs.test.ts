/**
 * When two incidents with different numbers overlap, the status line must use the numbers of the
 * one that it describes.
 */
import { describe, expect, test } from 'vitest';
import { ProcessState } from '../../../src/protocol/Frame.ts';
import type {
  ClusterFailover,
  FailoverPhases,
  FailoverWait,
  RunSummary,
  SentinelWait,
  ActiveCause,
} from '../../../src/protocol/Summary.ts';
import type { OpenSlot, OperatorView } from '../../../src/protocol/SlotMigration.ts';
import type { LinkFault } from '../../../src/protocol/WorldInput.ts';
import { currentFailover } from '../../../src/analysis/headline/currentFailover.ts';
import { migrationTopic } from '../../../src/analysis/headline/moveHeadline.ts';
import { chooseHeadline } from '../../../src/analysis/headline/headline.ts';
import type { HeadlineFacts } from '../../../src/analysis/headline/HeadlineFacts.ts';
import type { HeadlineNode } from '../../../src/analysis/headline/headlineNodes.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { unavailable } from '../../support/unavailable.ts';
import {
  NO_SENTINEL_WAIT,
  NO_WAIT,
  recordedPhases,
  recordedBySentinels,
} from '../../support/traceFixtures.ts';

const [A, A1, B, B1, C, C1, D] = [0, 1, 2, 3, 4, 5, 6];
const SLOTS: Readonly<Record<number, number>> = { [A]: 5_000, [B]: 5_384, [C]: 6_000 };
const DEAD = { state: ProcessState.killed };
const NEW_MASTER = { isMaster: true, master: -1, slots: 5_384 };

type Changes = Readonly<Record<number, Partial<HeadlineNode>>>;

/** Three masters with a replica each. D is a fourth master, without slots. */
function nodes(changes: Changes = {}, count = 6): readonly HeadlineNode[] {
  return Array.from({ length: count }, (_, node) => ({
    state: ProcessState.up,
    isMaster: node % 2 === 0,
    master: node % 2 === 0 ? -1 : node - 1,
    slots: SLOTS[node] ?? 0,
    isClusterOk: true,
    ...changes[node],
  }));
}

function headlineOf(
  all: readonly HeadlineNode[],
  summary: Partial<RunSummary> = {},
  facts: Partial<HeadlineFacts> = {},
) {
  return chooseHeadline({
    summary: { ...emptySummary, ...summary },
    nodes: all,
    selected: null,
    isCluster: true,
    isScripted: false,
    wasBroken: true,
    wasCut: true,
    formation: null,
    ...facts,
  });
}

/** A completed failover, by default from B to B/1. */
function won(change: Partial<ClusterFailover> = {}): ClusterFailover {
  return recordedPhases({ master: B, winner: B1, ...change });
}

function waiting(kind: FailoverWait['kind'], change: Partial<ClusterFailover> = {}) {
  const waitingFor = { ...NO_WAIT, kind, candidate: B1 } as const;
  return won({ outcome: 'running', winner: -1, wonAtUs: -1, ...change, waitingFor });
}

function cause(id: string, stops: 'write' | 'sync', ...whom: readonly number[]): ActiveCause {
  return { id, stops, nodes: whom, master: -1, command: '', have: 1, need: 2 } as ActiveCause;
}

function link(kind: LinkFault['kind'], sinceUs: number): LinkFault {
  return { kind, sinceUs, from: [A], to: [B] } as unknown as LinkFault;
}

describe('with two faults', () => {
  test('the latest network fault is reported', () => {
    const faults = [link('cut', 700), link('slow', 900)];
    expect(headlineOf(nodes(), { faults })).toMatchObject({ code: 'linkSlow', fault: faults[1] });
  });

  test('a failed server without slots is reported despite an earlier failover', () => {
    const all = nodes({ [B]: { isMaster: false, master: B1 }, [B1]: NEW_MASTER, [D]: DEAD }, 7);
    expect(headlineOf(all, { failovers: [won()] })).toMatchObject({
      code: 'slotlessDown',
      node: D,
    });
  });

  test('a failed replica is reported unless its own master rejects writes', () => {
    const all = nodes({ [A1]: DEAD });
    const codeWith = (one: ActiveCause) => headlineOf(all, { causes: [one] }).code;

    expect(codeWith(cause('tooFewReplicas', 'write', C))).toBe('replicaDown');
    expect(codeWith(cause('masterFull', 'sync', A))).toBe('replicaDown');
    expect(codeWith(cause('tooFewReplicas', 'write', C, A))).toBe('refusesWrites');
  });

  test("another master's replica does not count for a server without replicas", () => {
    const all = nodes({ [A]: DEAD, [A1]: { master: B } });
    expect(headlineOf(all, {}, { isCluster: false }).code).toBe('serverDown');
  });

  test('the running one of two replicas can be promoted', () => {
    const all = nodes({ [A]: DEAD, [A1]: DEAD, [B1]: { master: A } });
    const headline = headlineOf(all, {}, { isCluster: false });

    expect(headline.code).toBe('downWithReplica');
  });

  test('the failed master is suggested for restart first, and the other nodes once it is back', () => {
    const gone = nodes({ [A1]: DEAD, [B]: DEAD, [B1]: NEW_MASTER });
    const back = nodes({ [A1]: DEAD, [B]: { isMaster: false }, [B1]: NEW_MASTER, [C]: DEAD });
    const offersOf = (all: readonly HeadlineNode[]) =>
      headlineOf(all, { failovers: [won()] }).offers;

    expect(offersOf(gone)).toEqual([{ action: 'restart', node: B }]);
    expect(offersOf(back)).toEqual([{ action: 'restart', node: A1 }]);
  });
});

describe('with two causes', () => {
  test('a cause that affects nodes other than the old master is reported', () => {
    const all = nodes({ [B]: { isMaster: false, master: B1 }, [B1]: NEW_MASTER });
    const causes = [cause('misconfigured', 'write', B), cause('outOfMemory', 'write', B, C)];
    const headline = headlineOf(all, { failovers: [won()], causes });

    expect(headline).toMatchObject({ code: 'refusesWrites', cause: causes[1] });
  });

  test('a failover that is still propagating explains missing slots and majorities, and nothing else', () => {
    const all = nodes({ [B]: { isMaster: false, master: B1 }, [B1]: NEW_MASTER });
    const codeOf = (id: string, change: Partial<ClusterFailover>) =>
      headlineOf(all, { failovers: [won(change)], causes: [cause(id, 'write', A)] }).code;
    const underWay = { spreadAtUs: -1, writeOkAtUs: 9_000_000 };
    const propagated = { spreadAtUs: 9_000_000, writeOkAtUs: -1 };

    expect(codeOf('slotsUncovered', underWay)).toBe('rejoined');
    expect(codeOf('inMinority', underWay)).toBe('rejoined');
    expect(codeOf('outOfMemory', underWay)).toBe('refusesWrites');
    expect(codeOf('slotsUncovered', propagated)).toBe('refusesWrites');
  });
});

describe('with several masters', () => {
  test('slots of failed nodes are not served, and a master without its slots counts as forgotten', () => {
    const all = nodes({ [A]: { slots: 0 }, [D]: { ...DEAD, slots: 5_000 } }, 7);
    const availability = unavailable([D, 'down'], [-1, 'noOwner']);
    expect(headlineOf(all, { availability })).toMatchObject({ code: 'slotsLost', node: A });
  });

  test('no partition is suggested for two masters, and a loading replica does not count as a standby', () => {
    const unpartitioned = { wasCut: false };
    const loading = { state: ProcessState.loading };

    expect(headlineOf(nodes({}, 4), {}, unpartitioned).offers).toEqual([]);
    expect(headlineOf(nodes({ [A1]: loading }), {}, unpartitioned).offers).toEqual([
      { action: 'isolate', node: B },
    ]);
  });

  test('the later of two pending failovers is reported', () => {
    const [first, second] = [waiting('delay', { id: 1, master: A }), waiting('votes', { id: 2 })];
    expect(currentFailover([first, second])).toBe(second);
  });

  test.each([
    ['fault.kill', 'deadUnnoticed'],
    ['fault.powerCut', 'deadUnnoticed'],
    ['node.exited', 'deadUnnoticed'],
    ['node.crashed', 'deadUnnoticed'],
    ['fault.pause', 'silentUnnoticed'],
    ['fault.cut', 'cutUnnoticed'],
  ])('after %s the status is %s, whatever else is broken', (faultKind, code) => {
    const failovers = [waiting('pfail', { faultKind })];
    expect(headlineOf(nodes({ [C1]: DEAD }), { failovers, faults: [link('cut', 1)] }).code).toBe(
      code,
    );
  });
});

describe('with several Sentinels', () => {
  const [S1, S2, S3, S4] = [2, 3, 4, 5];
  const watched = (changes: Changes): readonly HeadlineNode[] =>
    nodes({}, 6).map((_, node) => ({
      state: ProcessState.up,
      isMaster: node === A,
      isSentinel: node >= S1,
      master: node === A1 ? A : -1,
      slots: 0,
      isClusterOk: false,
      ...changes[node],
    }));
  const codeFor = (all: readonly HeadlineNode[], failovers: readonly FailoverPhases[] = []) =>
    headlineOf(all, { failovers }, { isCluster: false });
  const stuck = (wait: Partial<SentinelWait>, change = {}) =>
    recordedBySentinels({
      master: A,
      outcome: 'noFailover',
      winner: -1,
      wonAtUs: -1,
      writeOkAtUs: -1,
      waitingFor: { ...NO_SENTINEL_WAIT, kind: 'blocked', sentinel: S2, ...wait },
      ...change,
    });

  test('half of them are not a majority, however many servers are running', () => {
    expect(codeFor(watched({ [S1]: DEAD })).code).toBe('sentinelDown');
    expect(codeFor(watched({ [S1]: DEAD, [S4]: DEAD })).code).toBe('sentinelsFew');
  });

  test('restarting the missing node is suggested rather than a forced failover of a live master', () => {
    const failover = stuck({ block: 'waitingRetry', missing: S3 });
    const [first] = codeFor(watched({ [S3]: DEAD }), [failover]).offers;
    expect(first).toEqual({ action: 'restart', node: S3 });
  });

  test('an old master is stale only while it runs, and promoted means that no client has written yet', () => {
    const fresh = recordedBySentinels({ master: A, winner: A1, writeOkAtUs: -1 });
    const winner = { isMaster: true, master: -1 };

    expect(codeFor(watched({ [A]: DEAD, [A1]: winner }), [fresh]).code).toBe('promoted');
    expect(codeFor(watched({ [A1]: winner }), [fresh]).code).toBe('stale');
    const copy = { isMaster: false, master: A1 };
    expect(codeFor(watched({ [A]: copy, [A1]: winner }), [fresh]).code).toBe('rejoined');
  });
});

describe('with two migrations', () => {
  const program = (source: number, done: number): OperatorView =>
    ({
      state: 'running',
      done,
      transfers: [
        { first: 20, last: 29, source, target: D },
        { first: 700, last: 709, source: C, target: D },
      ],
    }) as unknown as OperatorView;

  test('the later job is reported, at its current slot', () => {
    expect(migrationTopic([program(A, 2), program(B, 4)], [])?.move).toEqual({
      source: B,
      target: D,
      slot: 24,
    });
    expect(migrationTopic([program(A, 13)], [])?.move).toEqual({ source: C, target: D, slot: 703 });
  });

  test("the side that knows its peer determines a slot's target", () => {
    const sides = [
      { node: A, state: 'migrating', other: -1 },
      { node: B, state: 'importing', other: A },
    ];
    const open = [{ slot: 77, sides }] as unknown as readonly OpenSlot[];
    expect(migrationTopic([], open)?.move).toEqual({ source: A, target: B, slot: 77 });
  });
});
