/** A few seeds of `npm run sim -- --screen`, and the seeds in which it has found a false claim. */
import { beforeAll, expect, test } from 'vitest';
import { checkScreen } from '../../../tools/screen/checkScreen.ts';
import { startWords } from '../../../tools/screen/startWords.ts';

beforeAll(startWords);

test.each([
  [11, 'an isolated node counted only the masters among the nodes that it suspected'],
  [43, 'a replaced master was labelled as the master after its successor had died'],
  [106, 'a master was called irreplaceable while its replica was recovering from SDOWN'],
  [141, 'a replica with cluster-replica-no-failover counted down to an election'],
  [142, 'an operator was asked to assign slots that a replica was about to take over'],
  [1007, 'a range of slots without an owner had a question mark as its owner'],
  [1060, 'a candidate was shown with the epoch of a rival’s election'],
])('the page says nothing false, seed %i: %s', (seed) => {
  const { wrong, checked } = checkScreen(seed, { generator: 1 });

  expect(wrong).toEqual([]);
  expect(Object.keys(checked).length).toBeGreaterThan(30);
});

test('the predictions of a run with plain replication come true', () => {
  const { wrong, checked } = checkScreen(169, { generator: 1 });

  expect(wrong).toEqual([]);
  expect(checked['prediction']).toBeGreaterThan(0);
});

test.each([
  [20_000_004, 'a master was said to be partitioned from a node on its own machine'],
  [20_000_005, 'a range with a stuck slot was shown as fully served'],
  [20_000_009, 'a partition between the bridge’s nodes had no bands'],
  [20_000_092, 'one fault had two failover records'],
  [31_000_069, 'a write to a migrated slot was counted in the slot’s former shard'],
  [52_000_089, 'a master was called replaced although the stopped Sentinels still named it'],
  [
    52_000_238,
    'an elected replica was called the master although the old master had a higher epoch',
  ],
  [52_000_248, 'the replicated writes of a master that was shutting down were called unreplicated'],
  [52_000_268, 'the replicated writes of a paused and replaced master were called unreplicated'],
  [52_000_411, 'a replaced master’s migrating slot was left out of the slots with two claims'],
  [63_000_428, 'the check did not follow an ASK redirect to the node that had a write'],
  [20_000_044, 'the workload’s writes were shown as those of real clients'],
])('with shared machines, one address or open slots, seed %i: %s', (seed) => {
  expect(checkScreen(seed, { generator: 2 }).wrong).toEqual([]);
});

test.each([
  [48, 'a removed node connected the sides of a network partition', 'cards.role_joiningReplica'],
  [116, 'an outage was blamed on a removed node', 'headline.operation'],
  [194, 'a removed Sentinel was drawn as running', 'timeline.bar.removed'],
  [204, 'an operation fails', 'headline.operationFailure'],
  [209, 'a master that replied CLUSTERDOWN was said to accept writes', 'timeline.bar.step'],
  [239, 'a cut within one machine separated a new Sentinel from it', 'cards.role_joining'],
  [81_000_064, 'two concurrent failovers were confused', 'failover.promote'],
  [245, 'slots are moving', 'cards.sendingTo'],
])('generator 3, seed %i: %s', (seed, _what, kind) => {
  const { wrong, checked } = checkScreen(seed, { generator: 3 });

  expect(wrong).toEqual([]);
  expect(checked[kind]).toBeGreaterThan(0);
});
