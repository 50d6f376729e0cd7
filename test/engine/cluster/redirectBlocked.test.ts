import { expect, test } from 'vitest';
import { setOwner } from '../../../src/engine/cluster/slots.ts';
import { healthyCluster, type ClusterOptions, type TestCluster } from '../../support/cluster.ts';

const WAITER = 50;
/** The slot of key b, owned by A. */
const SLOT = 3300;

/** Returns a cluster and the output of a client that is blocked on `b` at A. */
function waitingCluster(options: ClusterOptions = {}): {
  readonly c: TestCluster;
  readonly printed: () => string | undefined;
} {
  const c = healthyCluster(options);
  const { index } = c.node('A');
  const argv = ['BLPOP', 'b', '0'];
  c.input({ type: 'console.command', console: WAITER, node: index, argv, follow: false });
  c.run(50);
  expect(c.node('A').server.waitingKeys.clients.size).toBe(1);
  const printed = (): string | undefined =>
    c.sink.replies.find(({ reply }) => reply.console === WAITER)?.reply.text;
  return { c, printed };
}

test('[RD11] a blocked client gets CLUSTERDOWN when the cluster goes down', () => {
  const { c, printed } = waitingCluster();
  c.node('A').cluster.state = 'fail';
  c.node('A').cluster.minorityMs = 1e15;
  c.run(300);
  expect(printed()).toBe('(error) CLUSTERDOWN The cluster is down');
});

test('[RD11] a blocked client is redirected when its slot moves, and stays connected', () => {
  const { c, printed } = waitingCluster();
  expect(c.node('A').ask('CLUSTER', 'SETSLOT', String(SLOT), 'NODE', c.id('B'))).toBe('OK');
  c.run(300);
  expect(printed()).toBe(`(error) MOVED ${SLOT} ${c.node('B').address}`);
  expect(c.node('A').server.blocking.clients.size).toBe(0);
  expect([...c.node('A').server.clients.values()].some(({ blocked }) => blocked !== null)).toBe(
    false,
  );
});

test('[RD11] a client stays blocked on a slot that is being imported', () => {
  const { c, printed } = waitingCluster();
  const { cluster } = c.node('A');
  cluster.importingFrom.set(SLOT, cluster.owner[SLOT] as number);
  setOwner(cluster, SLOT, c.node('B').cluster.myself);
  c.run(300);
  expect(printed()).toBe(undefined);
});

test('[RD11] a client is unblocked when its slot becomes unassigned', () => {
  const { c, printed } = waitingCluster({ config: { 'cluster-require-full-coverage': 'no' } });
  expect(c.node('A').ask('CLUSTER', 'DELSLOTS', String(SLOT))).toBe('OK');
  c.run(300);
  expect(printed()).toBe('(error) CLUSTERDOWN Hash slot not served');
});
