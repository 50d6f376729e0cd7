import { expect, test } from 'vitest';
import { explainLoss } from '../../../../src/simulator/engine/ledger/lossReason.ts';
import { WriteClassifier } from '../../../../src/simulator/engine/ledger/WriteClassifier.ts';
import { EntryKind } from '../../../../src/simulator/engine/ledger/WriteLog.ts';
import { healthyCluster, type TestCluster } from '../../../support/cluster.ts';
import { SLOT } from '../../../support/migrationScene.ts';
import { Ownership } from '../../../../src/simulator/engine/ledger/ownership/Ownership.ts';

/** A new classifier has no groups yet, so it follows the route of the write itself. */
function compareWithOwnRoutes({ world }: TestCluster, seen: Set<string>): void {
  const { log } = world.ledger;
  const shared = new WriteClassifier(world, new Ownership(world), 'trace');
  for (let serial = log.start; serial < log.end; serial++) {
    if (log.kind(serial) !== EntryKind.write) continue;
    const own = new WriteClassifier(world, new Ownership(world), 'trace');
    const status = own.statusOf(serial);
    expect(shared.statusOf(serial)).toBe(status);
    if ((shared.staysOf(serial)[0]?.since ?? serial) !== serial) seen.add(status);
    if (status !== 'lost') continue;
    expect(explainLoss(world, shared, serial)).toEqual(explainLoss(world, own, serial));
  }
}

test.each([2, 5, 9])(
  'grouped writes keep their own status if the target loses its replica at step %i of an import',
  (cutStep) => {
    const c = healthyCluster({
      server: 'valkey-9.1',
      replicasPerMaster: 1,
      nodeTimeoutMs: 1000,
      config: { 'rdb-key-save-delay': '10000' },
    });
    const seen = new Set<string>();
    for (let round = 0; round < 5; round++) {
      const source = c.node(round % 2 === 0 ? 'A' : 'B');
      const targetId = c.id(round % 2 === 0 ? 'B' : 'A');
      source.ask('CLUSTER', 'MIGRATESLOTS', 'SLOTSRANGE', `${SLOT}`, `${SLOT}`, 'NODE', targetId);
      for (let step = 0; step < 12; step++) {
        for (const name of ['A', 'B']) c.node(name).ask('SET', `{b}${step + round}`, 'x');
        if (round === 4 && step === cutStep) c.isolate('B/1');
        c.run(10);
      }
      c.run(400);
      compareWithOwnRoutes(c, seen);
    }
    c.node('B').kill();
    c.run(100);
    compareWithOwnRoutes(c, seen);
    // The killed master's kernel is retransmitting the writes until its replica closes the link.
    c.node('B/1').kill();
    compareWithOwnRoutes(c, seen);
    expect(seen).toEqual(new Set(['safe', 'atRisk', 'lost']));
  },
);
