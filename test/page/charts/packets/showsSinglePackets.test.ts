import { expect, test } from 'vitest';
import { showsSinglePackets } from '../../../../src/page/charts/packets/showsSinglePackets.ts';

const RUNNING = { isPlaying: true, speed: 1, latencyUs: 250 };

test('packets with 0.25 ms latency are drawn as flows at real-time speed', () => {
  expect(showsSinglePackets(RUNNING)).toBe(false);
  expect(showsSinglePackets({ ...RUNNING, speed: 0.1 })).toBe(false);
});

test('packets are drawn individually in slow motion or while paused', () => {
  expect(showsSinglePackets({ ...RUNNING, speed: 0.01 })).toBe(true);
  expect(showsSinglePackets({ ...RUNNING, isPlaying: false })).toBe(true);
});

test('a slow network shows single packets at real-time speed, but not at maximum speed', () => {
  expect(showsSinglePackets({ ...RUNNING, latencyUs: 100_000 })).toBe(true);
  expect(showsSinglePackets({ ...RUNNING, latencyUs: 100_000, speed: 0 })).toBe(false);
});
