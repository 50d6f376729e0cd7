import { beforeAll, describe, expect, test } from 'vitest';
import {
  copyWorld,
  giveInput,
  hashWorld,
  runEvents,
} from '../../../../src/simulator/engine/index.ts';
import { diskOf } from '../../../../src/simulator/engine/disk/Disk.ts';
import { dataCopies } from '../../../../src/simulator/engine/ledger/dataCopies.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { textOf } from '../../../support/headlineOf.ts';
import type { ObservedRun } from '../../../support/observedRun.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

const PLAIN = 'mode replication; rate 100';

function countOf({ sink }: ObservedRun, kind: string): number {
  return sink.events.filter((event) => event.kind === kind).length;
}

function ratesOf({ summary }: ObservedRun): readonly number[] | undefined {
  return summary.clients.instances?.map(({ okPerSecond }) => Math.round(okPerSecond / 25) * 25);
}

test.each([2, 3])('the ledger can read every disk after instance %i has used its own', (last) => {
  const run = scriptedRun(`${PLAIN}; instances 3`, [], 2);
  const host = run.world.net.instanceHosts?.[last - 1] ?? -1;

  diskOf(run.world, host);

  expect(Array.from(run.world.disks)).not.toContain(undefined);
  expect(dataCopies(run.world).length).toBeGreaterThan(0);
});

describe.each(['traffic off', 'traffic even'])('with %s', (kind) => {
  test('two instances write to two masters in a split brain', () => {
    const run = scriptedRun(
      `mode sentinel; rate 100; instances 2; ${kind}`,
      ['5 cut A, client 1 from all'],
      16,
    );
    expect(run.summary.clients.instances?.map(({ nodes }) => nodes)).toEqual([
      [0],
      [run.sentinelFailover.winner],
    ]);
    expect(ratesOf(run)).toEqual([50, 50]);
    expect(run.summary.ledger.atRisk).toBeGreaterThan(100);
    expect(textOf(run)).toMatch(/^Split brain/);
  });

  test('a pause stops one instance, and is not an outage', () => {
    const run = scriptedRun(`${PLAIN}; instances 2; ${kind}`, ['3 pause client 2'], 7);
    expect(ratesOf(run)).toEqual([50, 0]);
    expect(textOf(run)).toContain('Client 2 is paused');
    run.give({ type: 'client.resume', instance: 1 }).to(9_000);
    expect(ratesOf(run)).toEqual([50, 50]);
    expect(run.summary.availability.outages).toEqual([]);
  });

  test('the worst instance decides about an outage, which ends when it is removed', () => {
    const run = scriptedRun(`rate 100; instances 2; ${kind}`, ['4 cut A from client 2'], 9);
    expect(run.summary.availability.failingByInstance).toEqual([[], [0]]);
    expect(textOf(run)).toMatch(
      /^On client \d, writes to shard A .* separates some clients from A/,
    );
    expect(
      run.sink.events.filter((one) => one.atUs > 4e6 && one.kind === 'client.recovered'),
    ).toEqual([]);
    const workload = { ...run.world.clients.load.setup, instances: 1 };
    run.give({ type: 'workload.set', workload }).to(11_000);
    expect(run.summary.availability.outages).toMatchObject([{ fromUs: 4e6, toUs: 9e6 }]);
  });

  test('a lost reply fails one command that the node has executed', () => {
    const run = scriptedRun(`rate 100; ${kind}`, ['3 lose next reply from A'], 3);
    const { errors } = run.summary.clients;
    run.to(3_500);
    expect(countOf(run, 'reply.lost')).toBe(1);
    expect(run.summary.clients.errors).toBe(errors + 1);
  });
});

test('a pause holds the replies in flight, also in a checkpoint, but not those of redis-cli', () => {
  const run = scriptedRun(PLAIN, ['3 pause A', '3.05 pause client 1', '3.06 resume A'], 3.06);
  const { clients, ledger } = run.summary;
  run.to(3_100).give({ type: 'reply.lose', node: 0 }).type(0, 'SET mine 1').to(8_000);
  expect(run.summary.clients.ok).toBe(clients.ok);
  expect(run.summary.ledger.acked).toBe(ledger.acked + 1);
  const copy = copyWorld(run.world, run.world.trace);
  const resume = { type: 'client.resume', instance: 0 } as const;
  expect(run.give(resume).summary.clients.ok).toBeGreaterThan(clients.ok);
  giveInput(copy, resume);
  runEvents(copy, 9e6, Infinity);
  expect(hashWorld(copy)).toBe(hashWorld(run.to(9_000).world));
  expect(run.summary.availability.outages.filter(({ fromUs }) => fromUs < 8e6)).toEqual([]);
});

test('a checkpoint with several instances continues like the original', () => {
  const run = scriptedRun('rate 100; instances 3', ['3 cut B, client 3 from all'], 4);
  const copy = copyWorld(run.world, run.world.trace);
  runEvents(copy, 10e6, Infinity);
  expect(hashWorld(copy)).toBe(hashWorld(run.to(10_000).world));
  expect(textOf(run)).not.toContain('The cluster is down');
});

test('a one-way cut from the clients loses the replies to every instance, but not the writes', () => {
  const run = scriptedRun(
    `${PLAIN}; instances 2; reads 0`,
    ['3 cut A from clients one way'],
    3.001,
  );
  const { acked } = run.summary.ledger;
  const executed = run.world.ledger.log.end;
  expect(run.to(3_500).summary.ledger.acked).toBe(acked);
  expect(run.world.ledger.log.end).toBeGreaterThan(executed + 8);
});

test('a fault for a missing instance and a second pause are rejected', () => {
  const { world } = scriptedRun(PLAIN, ['0 pause client 1'], 0);
  for (const instance of [0, 1])
    expect(giveInput(world, { type: 'client.pause', instance }).ok).toBe(false);
});
