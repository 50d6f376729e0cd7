import { expect, test } from 'vitest';
import type { NodeFacts } from '../../src/store/nodeFacts.ts';
import { removalOf } from '../../src/store/removeNode.ts';
import { ProcessState } from '../../src/protocol/Frame.ts';
import { ObservedRun } from '../support/observedRun.ts';

/** The state of a running node, as CLUSTER INFO and similar commands would report it. */
function facts(change: Partial<NodeFacts>): NodeFacts {
  const running = { state: ProcessState.up, isMaster: true, slots: 0, isClusterOk: true };
  return { ...running, ...change } as NodeFacts;
}

const MASTERS = [{ slots: 5_461 }, { slots: 5_462 }, { slots: 5_461 }].map(facts);

test('a master is removed in two steps, after which no node knows it', () => {
  const run = new ObservedRun({ topology: { replicasPerMaster: 0 } }).to(4_000);
  const cards = run.summary.nodes;
  const carryOut = (step: string, owned: readonly NodeFacts[]): void => {
    const removal = removalOf(1, cards, owned);
    expect(removal?.step).toBe(step);
    run.type(0, removal?.argv.join(' ') ?? '');
    for (let second = 1; run.summary.operators.some(({ state }) => state !== 'ended'); second++) {
      expect(second).toBeLessThan(400);
      run.to(Math.floor(run.world.nowUs / 1_000) + 1_000);
    }
  };
  carryOut('empty', MASTERS);
  const { transfers = [] } = run.summary.operators.at(-1) ?? {};
  expect(transfers.reduce((sum, { first, last }) => sum + last - first + 1, 0)).toBe(5_462);
  expect(new Set(transfers.map(({ source }) => source))).toEqual(new Set([1]));
  carryOut('remove', [facts({ slots: 8_192 }), facts({}), facts({ slots: 8_192 })]);
  expect(run.sink.events.filter(({ kind }) => kind === 'node.forgotten').length).toBeGreaterThan(0);
  expect(removalOf(1, cards, [facts({ slots: 9 }), facts({ isClusterOk: false })])).toBeNull();
});

test('the last master that owns slots stays', () => {
  const cards = new ObservedRun().summary.nodes;
  expect(removalOf(0, cards, [facts({ slots: 16_384 }), facts({}), facts({})])).toBeNull();
  expect(removalOf(1, cards, [facts({ slots: 16_384 }), facts({})])?.step).toBe('remove');
});
