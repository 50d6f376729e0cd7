import { expect, test } from 'vitest';
import { wires, type Wires } from '../../../support/wires.ts';
import { machineOfHost } from '../../../../src/simulator/engine/kernel/Machine.ts';

test('[NT15] a close delivers EOF after all sent data', () => {
  const w = wires();
  const socket = w.connect();
  w.write(socket, 'last');
  w.close(socket);
  w.run(1);
  expect(w.received('b')).toEqual(['data last', 'end']);
});

test("[NT15] EOF also follows data delayed by Nagle's algorithm or a partition", () => {
  const w = wires();
  const socket = w.connect(false);
  w.write(socket, 'one');
  w.write(socket, 'two');
  w.close(socket);
  w.run(100);
  expect(w.received('b')).toEqual(['data one', 'data two', 'end']);

  const x = wires();
  const other = x.connect();
  x.cut();
  x.write(other, 'one');
  x.run(1);
  x.write(other, 'two');
  x.close(other);
  x.run(50);
  x.heal();
  x.run(5_000);
  expect(x.received('b')).toEqual(['data one', 'data two', 'end']);
});

test('[NT15] closing with unread data resets the other side', () => {
  const w = wires();
  const socket = w.connect();
  w.reads.b = false;
  w.write(socket, 'never read');
  w.run(1);
  w.close(w.accepted[0] as number);
  w.run(1);
  expect(w.received('a')).toEqual(['reset']);
});

test('[NT15] writing to a closed end is answered with a reset', () => {
  const w = wires();
  const socket = w.connect();
  w.close(w.accepted[0] as number);
  w.run(1);
  expect(w.received('a')).toEqual(['end']);
  w.write(socket, 'late');
  w.run(1);
  expect(w.received('a')).toEqual(['end', 'reset']);
});

test("[NT16] a killed process's kernel closes its connections, and what it had sent still arrives", () => {
  const w = wires();
  w.connect();
  w.write(w.accepted[0] as number, 'testament');
  w.kill(w.b);
  w.run(1);
  expect(w.received('a')).toEqual(['data testament', 'end']);
});

test('[NT16] half-open connections to a killed listener are reset', () => {
  const w = wires();
  w.dial();
  w.run(0.15);
  w.kill(w.b);
  w.run(5);
  expect(w.received('a').at(-1)).toBe('reset');
});

test('[NT17] a power failure sends nothing, and the rebooted machine does not know the connection', () => {
  const w = wires();
  const socket = w.connect();
  w.kill(w.b, true);
  w.run(5_000);
  expect(w.received('a')).toEqual([]);
  w.write(socket, 'hello?');
  w.run(2_000);
  expect(w.received('a')).toEqual([]);
  machineOfHost(w.world, 1).isUp = true;
  w.run(5_000);
  expect(w.received('a')).toEqual(['reset']);
});

test.each([
  ['a partition has dropped', (w: Wires) => w.cut(), {}],
  ['wait for bandwidth', () => undefined, { bandwidthBps: 8_000 }],
  ['a slow link delays', (w: Wires) => w.fault('slow', 50_000), {}],
  ['a lossy link has dropped', (w: Wires) => w.fault('lossy', 1_000), {}],
])('[NT17] a power failure loses the packets that %s', (_, impair, options) => {
  for (const isKilledFirst of [false, true]) {
    const w = wires(options);
    const socket = w.connect();
    impair(w);
    w.write(socket, 'one');
    w.write(socket, 'two');
    if (isKilledFirst) w.kill(w.a);
    w.run(1);

    w.kill(w.a, true);
    w.heal();
    machineOfHost(w.world, 0).isUp = true;
    w.run(60_000);

    expect(w.received('b')).toEqual([]);
    w.write(w.accepted[0] as number, 'hello?');
    w.run(2_000);
    expect(w.received('b')).toEqual(['reset']);
  }
});

test('[NT17] the packets that were on the wire at a power failure arrive, unlike those held behind them', () => {
  const w = wires({ latencyUs: 300 });
  const socket = w.connect(false);
  w.write(socket, 'sent');
  w.write(socket, 'held');

  w.kill(w.a, true);
  w.run(60_000);

  expect(w.received('b')).toEqual(['data sent']);
});

test("[NT18] a frozen process's kernel buffers incoming data, which the process reads when it resumes", () => {
  const w = wires();
  const socket = w.connect();
  w.b.state = 'paused';
  w.write(socket, 'one');
  w.write(socket, 'two');
  w.run(60_000);
  expect(w.received('a')).toEqual([]);
  expect(w.received('b')).toEqual([]);
  w.b.state = 'running';
  w.readAgain('b', w.accepted[0] as number);
  expect(w.received('b')).toEqual(['data one', 'data two']);
});

test('[NT19] a reused socket row never receives segments meant for its previous socket', () => {
  const w = wires({ latencyUs: 50_000 });
  const first = w.dial();
  w.run(200);
  w.write(first, 'old');
  w.close(first);
  w.close(w.accepted[0] as number);
  const second = w.dial();
  expect(second >> 1).toBe(first >> 1);
  w.events.length = 0;
  w.run(500);
  expect(w.received('b')).toEqual(['accepted']);
});
