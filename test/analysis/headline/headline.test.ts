import { describe, expect, test } from 'vitest';
import { ProcessState } from '../../../src/protocol/Frame.ts';
import type { ClusterFailover, FailoverWait } from '../../../src/protocol/Summary.ts';
import type { LinkFault } from '../../../src/protocol/WorldInput.ts';
import { chooseHeadline } from '../../../src/analysis/headline/headline.ts';
import type { HeadlineFacts } from '../../../src/analysis/headline/HeadlineFacts.ts';
import type { HeadlineNode } from '../../../src/analysis/headline/headlineNodes.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { unavailable } from '../../support/unavailable.ts';
import { NO_WAIT, KILLED_AT_US, NODES, recordedPhases } from '../../support/traceFixtures.ts';

const { A, B, B1 } = NODES;
const CUT = { kind: 'cut', from: [B], to: [A], sinceUs: KILLED_AT_US } as unknown as LinkFault;
const LEDGER = {
  acked: 9,
  safe: 9,
  lost: 0,
  atRisk: 0,
  staleReads: 0,
  lostByReason: {},
};

/** Three masters with a replica each. */
function nodes(
  changes: Readonly<Record<number, Partial<HeadlineNode>>> = {},
): readonly HeadlineNode[] {
  return Array.from({ length: 6 }, (_, node) => ({
    state: ProcessState.up,
    isMaster: node % 2 === 0,
    master: node % 2 === 0 ? -1 : node - 1,
    slots: node % 2 === 0 ? 5_462 : 0,
    isClusterOk: true,
    ...changes[node],
  }));
}

function headlineOf(change: Partial<HeadlineFacts & Omit<HeadlineFacts['summary'], 'nodes'>>) {
  const { failovers = [], faults = [], causes = [], ledger = LEDGER, ...others } = change;
  const { operators = [], openSlots = [], mergers = [], ...more } = others;
  const { availability = emptySummary.availability, ...rest } = more;
  const facts = {
    selected: A,
    isCluster: true,
    isScripted: false,
    formation: null,
    nodes: nodes(),
  };
  const { clients } = emptySummary;
  const past = { wasBroken: failovers.length > 0, wasCut: faults.length > 0 };
  return chooseHeadline({
    ...facts,
    ...past,
    ...rest,
    summary: {
      ...emptySummary,
      failovers,
      faults,
      causes,
      clients,
      ledger,
      operators,
      openSlots,
      mergers,
      availability,
    },
  });
}

function waiting(kind: FailoverWait['kind'], change: Partial<ClusterFailover> = {}) {
  const waitingFor = { ...NO_WAIT, kind, candidate: B1 } as const;
  return recordedPhases({ outcome: 'running', winner: -1, wonAtUs: -1, ...change, waitingFor });
}

describe('the status line', () => {
  test('first suggests killing the selected master, or else the first master', () => {
    expect(headlineOf({ selected: B })).toMatchObject({
      code: null,
      offers: [{ action: 'kill', node: B }],
    });
    expect(headlineOf({ selected: B1 }).offers).toEqual([{ action: 'kill', node: A }]);
  });

  test('does not suggest killing a new server that owns no slots', () => {
    const joined = [...nodes(), { ...(nodes()[A] as HeadlineNode), slots: 0 }];

    expect(headlineOf({ nodes: joined, selected: 6 })).toMatchObject({
      code: 'slotless',
      node: 6,
      offers: [{ action: 'kill', node: A }],
    });
  });

  test('does not say that a master still serves if it rejects writes without its replica', () => {
    const cause = { id: 'tooFewReplicas', stops: 'write', nodes: [A], master: -1 };
    const causes = [cause] as unknown as HeadlineFacts['summary']['causes'];
    const without = nodes({ [A + 1]: { state: ProcessState.killed } });

    expect(headlineOf({ nodes: without }).code).toBe('replicaDown');
    expect(headlineOf({ nodes: without, causes })).toMatchObject({ code: 'refusesWrites', cause });
  });

  test('reports the abandoned slots of a master that restarted without files before it was flagged', () => {
    const availability = unavailable([-1, 'noOwner']);

    expect(headlineOf({ nodes: nodes({ [A]: { slots: 0 } }), availability })).toMatchObject({
      code: 'slotsLost',
      node: A,
    });
  });

  test('suggests no kill until every node has started', () => {
    expect(headlineOf({ nodes: nodes({ [B1]: { state: ProcessState.starting } }) }).offers).toEqual(
      [],
    );
  });

  test('reports recovery from a fault that caused no failover', () => {
    expect(headlineOf({ wasBroken: true }).code).toBe('whole');
  });

  test('reports each phase of a failover and suggests no action meanwhile', () => {
    const kinds = ['pfail', 'agreement', 'schedule', 'delay', 'votes'] as const;
    const headlines = kinds.map((kind) => headlineOf({ failovers: [waiting(kind)] }));

    expect(headlines.map(({ code }) => code)).toEqual([
      'deadUnnoticed',
      'suspected',
      'failed',
      'delay',
      'votes',
    ]);
    expect(headlines.flatMap(({ offers }) => offers)).toEqual([]);
  });

  test('explains what blocks a failover and suggests the remedy', () => {
    const out = nodes({ [B]: { state: ProcessState.killed } });
    const stuck = waiting('noMajority', { outcome: 'noFailover' });
    const apart = waiting('apart', { outcome: 'noFailover', faultKind: 'fault.cut' });

    expect(headlineOf({ failovers: [stuck], nodes: out })).toMatchObject({
      code: 'noMajority',
      offers: [{ action: 'restart', node: B }],
    });
    expect(headlineOf({ failovers: [waiting('blocked')], nodes: out }).offers).toEqual([
      { action: 'restart', node: B },
    ]);
    expect(headlineOf({ failovers: [apart], faults: [CUT] })).toMatchObject({
      code: 'apart',
      offers: [{ action: 'heal' }],
    });
  });

  test('after a failover suggests restarting the old master, then partitioning another', () => {
    const won = recordedPhases();
    const out = nodes({
      [B]: { state: ProcessState.killed },
      [B1]: { isMaster: true, master: -1 },
    });
    const back = nodes({
      [B]: { isMaster: false, master: B1 },
      [B1]: { isMaster: true, master: -1 },
    });

    expect(headlineOf({ failovers: [won], nodes: out })).toMatchObject({
      code: 'replaced',
      offers: [{ action: 'restart', node: B }],
    });
    expect(headlineOf({ failovers: [won], nodes: back })).toMatchObject({
      code: 'rejoined',
      offers: [{ action: 'isolate', node: A }],
    });
    expect(headlineOf({ failovers: [won], nodes: back, wasCut: true }).offers).toEqual([]);
  });

  test('reports split brain after a failover behind a partition, until it heals', () => {
    const won = recordedPhases({ faultKind: 'fault.cut' });
    const split = nodes({ [B1]: { isMaster: true, master: -1 } });

    expect(headlineOf({ failovers: [won], nodes: split, faults: [CUT] })).toMatchObject({
      code: 'split',
      offers: [{ action: 'heal' }],
    });
  });

  test('reports no split brain when the old master rejects clients for lack of a majority', () => {
    const won = recordedPhases({ faultKind: 'fault.cut' });
    const alone = nodes({
      [B]: { isClusterOk: false },
      [B1]: { isMaster: true, master: -1 },
    });

    expect(headlineOf({ failovers: [won], nodes: alone, faults: [CUT] }).code).toBe('minority');
  });

  test('treats an old master without its files as a new node', () => {
    const back = nodes({ [B]: { slots: 0 }, [B1]: { isMaster: true, master: -1 } });

    expect(headlineOf({ failovers: [recordedPhases()], nodes: back }).code).toBe('emptied');
  });

  test('during a failover distinguishes a full outage from a partial one', () => {
    const failovers = [waiting('noReplica')];
    const areAllRejecting = (...shards: Parameters<typeof unavailable>): boolean =>
      headlineOf({ failovers, availability: unavailable(...shards) }).areAllMastersRejecting;

    expect(areAllRejecting([B, 'down'], [A, 'clusterDown'])).toBe(true);
    expect(areAllRejecting([A, 'clusterDown'])).toBe(false);
    expect(areAllRejecting([B, 'down'], [A, 'down'])).toBe(false);
  });

  test('offers to explain lost writes, even during a failover or a script', () => {
    const ledger = { ...LEDGER, lost: 3 };
    const why = [{ action: 'why', node: -1 }];

    expect(headlineOf({ ledger, failovers: [waiting('votes')] }).offers).toEqual(why);
    expect(headlineOf({ ledger, isScripted: true }).offers).toEqual(why);
  });

  test('reports later events instead of a finished failover', () => {
    const won = recordedPhases();
    const back = { [B]: { isMaster: false, master: B1 }, [B1]: { isMaster: true, master: -1 } };
    const copyOut = nodes({ ...back, [B]: { ...back[B], state: ProcessState.killed } });
    const slow = { ...CUT, kind: 'slow', sinceUs: won.faultAtUs + 9 } as const;

    expect(headlineOf({ failovers: [won], nodes: nodes(back), faults: [slow] }).code).toBe(
      'linkSlow',
    );
    expect(
      headlineOf({ failovers: [won, recordedPhases({ master: A })], nodes: copyOut }),
    ).toMatchObject({ code: 'replicaDown', node: B });
  });

  test('guides the user from empty nodes to a cluster step by step', () => {
    const alone = Array.from({ length: 6 }, () => ({
      state: ProcessState.up,
      isMaster: true,
      master: -1,
      slots: 0,
      isClusterOk: true,
    }));
    const owners = alone.map((one, node) => ({ ...one, slots: node < 3 ? 5_461 : 0 }));
    const met = { haveMet: true, wantReplicas: true };
    const actionsOf = (change: Partial<HeadlineFacts>) =>
      headlineOf(change).offers.map(({ action }) => action);

    expect(actionsOf({ formation: { ...met, haveMet: false }, nodes: alone })).toEqual(['meet']);
    expect(actionsOf({ formation: met, nodes: alone })).toEqual(['slots']);
    expect(actionsOf({ formation: met, nodes: owners })).toEqual(['replicas']);
    const uninformed = owners.map((one, node) => ({ ...one, isClusterOk: node !== 5 }));
    expect(actionsOf({ formation: met, nodes: uninformed })).toEqual([]);
    expect(actionsOf({ formation: met })).toEqual(['kill']);
    expect(actionsOf({ formation: { ...met, wantReplicas: false }, nodes: owners })).toEqual([
      'kill',
    ]);
  });

  test('reports a failed replica and a failed standalone server, which have no failover', () => {
    const copy = nodes({ [B1]: { state: ProcessState.paused } });
    const server = nodes({ [A]: { state: ProcessState.powerCut } });
    const change = { wasBroken: true };

    expect(headlineOf({ nodes: copy, ...change })).toMatchObject({
      code: 'replicaDown',
      node: B1,
      offers: [{ action: 'resume', node: B1 }],
    });
    expect(headlineOf({ nodes: server.slice(0, 1), isCluster: false, ...change })).toMatchObject({
      code: 'serverDown',
      offers: [{ action: 'powerOn', node: A }],
    });
    expect(headlineOf({ nodes: server, isCluster: false, ...change })).toMatchObject({
      code: 'downWithReplica',
      offers: [{ action: 'powerOn', node: A }],
    });
  });

  test('reports an open slot before suggesting a kill', () => {
    const side = { node: A, state: 'migrating', other: B, keyCount: 1, keys: [] };
    const openSlots = [
      { slot: 7, sides: [side] },
    ] as unknown as HeadlineFacts['summary']['openSlots'];

    expect(headlineOf({ openSlots })).toMatchObject({
      code: 'leftOpen',
      move: { source: A, target: B, slot: 7 },
      offers: [{ action: 'openSlot' }],
    });
  });

  test('suggests no further fault while nodes use outdated peer addresses', () => {
    const cause = { id: 'peersMoved', stops: 'write', nodes: [B, A], master: -1 };
    const causes = [cause] as unknown as HeadlineFacts['summary']['causes'];

    expect(headlineOf({ causes, wasBroken: true })).toMatchObject({
      code: 'refusesWrites',
      offers: [],
    });
  });
});
