/** Checks that the rolling restart behaves as its description says, on every server. */
import { expect, test, vi } from 'vitest';
import { outageDuringUs } from '../../../src/model/protocol/failover/failoverOutcome.ts';
import { withServer } from '../../../src/model/formats/setup/withServer.ts';
import { SERVER_NAMES, type ServerName } from '../../../src/model/protocol/servers/serverNames.ts';
import { ROLLING_RESTART } from '../../../src/content/scenarios/operate/rollingRestart.ts';
import { PlayedScenario } from '../../support/PlayedScenario.ts';
import type { RunSummary } from '../../../src/model/protocol/Summary.ts';
import { sampleOf } from '../../support/sampleOf.ts';
import { failoversOf } from '../../../src/model/protocol/failover/episodeSources.ts';

vi.setConfig({ testTimeout: 120_000 });

const NODE_TIMEOUT_S = 2;
const SERVERS = sampleOf(SERVER_NAMES, 2);

/** Plays a variant to its end, checks that every master was replaced, and returns the summary. */
function play(label: string, server: ServerName): RunSummary {
  const choices = ROLLING_RESTART.choices.map((choice) => ({
    ...choice,
    setup: withServer(choice.setup, server),
  }));
  const played = new PlayedScenario({ ...ROLLING_RESTART, choices }, label, 55);

  expect(played.masters).toEqual(['A/1', 'B/1', 'C/1']);
  expect(played.unsynced).toEqual([]);
  expect(played.ledger.lost).toBe(0);
  return played.summary;
}

/** The client outage of each automatic failover, in seconds. */
function outagesIn(summary: RunSummary): readonly number[] {
  return failoversOf(summary).map((failover) => (outageDuringUs(summary, failover) ?? NaN) / 1e6);
}

test.each(SERVERS)('on %s, SIGTERM alone costs a node timeout for each master', (server) => {
  const outages = outagesIn(play('SIGTERM only', server));

  expect(outages.map((seconds) => seconds > NODE_TIMEOUT_S)).toEqual([true, true, true]);
});

test.each(SERVERS)('on %s, a manual failover leaves no master to be replaced', (server) => {
  expect(outagesIn(play('CLUSTER FAILOVER first', server))).toEqual([]);
});

test('Valkey fails over on SIGTERM without waiting for the node timeout', () => {
  const failovers = failoversOf(play('shutdown-on-sigterm failover (Valkey 9.1)', 'valkey-9.1'));

  expect(failovers.map(({ faultKind }) => faultKind)).toEqual(Array(3).fill('node.exited'));
  for (const { faultAtUs, wonAtUs } of failovers) expect(wonAtUs - faultAtUs).toBeLessThan(10_000);
});
