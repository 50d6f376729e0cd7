import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { streamsExtension } from '../../../../src/engine/commands/streams/streamsExtension.ts';
import { WatchedServer } from '../../../support/effects.ts';

test('[XS7] [XS13] a session with streams replies, counts, tells and propagates as it was recorded', () => {
  const session = readFileSync(new URL('captured.txt', import.meta.url), 'utf8');

  expect(new WatchedServer(streamsExtension).deviations(session)).toEqual([]);
});
