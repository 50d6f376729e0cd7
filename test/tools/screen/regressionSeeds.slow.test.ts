/** More seeds in which `npm run sim -- --screen` has found a false claim. The gate has no time for them. */
import { beforeAll, expect, test } from 'vitest';
import { checkScreen } from '../../../tools/screen/checkScreen.ts';
import { startWords } from '../../../tools/screen/startWords.ts';

beforeAll(startWords);

test.each([
  [13, 'a node’s bar said that it rejected writes after it had begun to accept them'],
  [15, 'a stale master was shown as the owner, because its successor had died'],
  [22, 'a write to the old master was marked as the first write on the new one'],
  [52, 'a promotion was said to have timed out after its leader was killed'],
  [116, 'a node’s bar kept the role of master after a restart as a replica'],
  [143, 'a forced failover was said to wait for votes'],
  [152, 'a node’s bar kept the role of replica after a restart without files'],
  [1013, 'a master that the Sentinels still named was called the old master'],
  [1030, 'a forced failover was said to have reached the quorum'],
  [1037, 'a split brain named as its master a node that had been replaced'],
  [1042, 'the detection phase ended before it began'],
  [1063, 'a master that was shut down was marked as killed'],
  [1066, 'a Sentinel was said to have marked a master as down that it took for a replica'],
  [2015, 'a master that lost its slots was said to have come back'],
  [2032, 'a promoted replica was said never to have synced'],
  [2092, 'the agreement phase ended before it began'],
  [4024, 'a master that had only restarted was said to have replaced another'],
  [5043, 'an operator’s promotion was taken for the end of a FAILOVER command'],
  [5059, 'writes that were lost in an earlier incident were counted in the latest one'],
  [6_600_003, 'cluster-node-timeout was 0 s while no node was running'],
  [6_600_057, 'a replica was behind a master that had restarted without data'],
  [6_600_084, 'writes were called safe although a stopped Sentinel knew of a newer master'],
  [6_700_124, 'writes were called safe although a stopped node had won an election'],
  [6_930_104, 'a replica that had just restarted was said to block a failover because it was down'],
  [6_600_205, 'a master was called irreplaceable because of an outdated replica-priority'],
  [6_600_248, 'a loss that was reported late was counted in the next incident'],
  [6_600_345, 'a startup that took too long had only its last reason'],
  [6_600_369, 'a Sentinel was said to reconfigure replicas that another leader had reconfigured'],
  [6_601_027, 'the votes of one Sentinel were shown under the name of another'],
  [6_601_126, 'down-after-milliseconds was negative while no Sentinel was running'],
  [6_601_215, 'a pending failover hid that the cluster had never accepted a write'],
  [6_600_316, 'the lag of a replica was counted from the last packet on a dead connection'],
  [6_600_550, 'a master that replied CLUSTERDOWN was said to lack replicas'],
  [6_600_673, 'a master was called irreplaceable although a replica could migrate to it'],
  [6_601_077, 'the end of a later outage was marked as the first write on the new master'],
  [6_601_185, 'a FAIL message that a resumed node read late started a failover'],
  [6_601_282, 'a paused master was said to be back at the time of its first PFAIL'],
  [6_601_599, 'a replaced master was counted among the masters that suspected another'],
  [6_601_842, 'a successful read was marked as the first write on the new master'],
  [6_601_878, 'all Sentinels were said to wait for a retry, although one had restarted'],
  [6_601_932, 'the PFAIL of an isolated node kept a failover pending for ever'],
  [6_601_964, 'a killed master was said to be back before it had restarted'],
  [6_601_987, 'expired failure reports were counted'],
  [6_700_009, 'an outage that the old master had ended was credited to the new one'],
  [6_700_078, 'the lag of a replica was counted from its full sync'],
  [6_800_047, 'a master that had come back was said to wait for a failover'],
  [6_800_158, 'a FAIL message about a replica started a failover after its promotion'],
  [6_600_492, 'a prediction stayed although its result depended on an undelivered command'],
  [6_930_046, 'the check missed the writes in the socket of a paused node with a pending SIGTERM'],
  [6_940_038, 'the check took a write for lost while its master’s last packets were in flight'],
  [8_810_057, 'shards with outages of different lengths shared a row of the timeline'],
  [8_810_077, 'the check dated replication lag by a key that was written twice'],
])('the page says nothing false, seed %i: %s', (seed) => {
  expect(checkScreen(seed, { generator: 1 }).wrong).toEqual([]);
});

test('a master is not called irreplaceable if a new replica knows fewer voters', () => {
  expect(checkScreen(81_000_061).wrong).toEqual([]);
});

test.each([
  [85_000_000, 'a shard’s row showed the outage of the shard from which its new master came'],
  [85_000_009, 'writes were called safe on a promoted replica that no Sentinel knew'],
])('the page says nothing false during operations, seed %i: %s', (seed) => {
  expect(checkScreen(seed).wrong).toEqual([]);
});

test('a shard’s outage is not blamed on its former replica, which is now another master', () => {
  const headlines = checkScreen(85_000_000).sentences.filter(([part]) => part === 'headline');
  expect(headlines.at(-1)?.[1]).toMatch(/shard B .* B rejects writes/);
});
