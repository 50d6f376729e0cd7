import { expect, test } from 'vitest';
import { isIp } from '../../../src/engine/network/ip.ts';

test.each(['0.0.0.0', '127.0.0.1', '::', '::1', 'fe80::1:2', '::ffff:10.0.0.1', '1:2:3:4:5:6:7:8'])(
  '%s is an address',
  (text) => expect(isIp(text)).toBe(true),
);

test.each(['127.0.0.01', '127.0.0.256', '127.1', 'localhost', '1::2::3', '::10.0.0.01', ':1', ''])(
  '%j is not an address',
  (text) => expect(isIp(text)).toBe(false),
);
