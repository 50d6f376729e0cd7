import { expect, test } from 'vitest';
import { consoleCommand } from '../../../src/analysis/diagnosis/consoleCommands.ts';
import { findRemovedSafeguard } from '../../../src/analysis/diagnosis/removedSafeguard.ts';

const remedy = { kind: 'wait' } as const;

test.each([
  ['CONFIG SET maxmemory 0', 'memory'],
  ['CONFIG SET maxmemory 100mb', undefined],
  ['config set timeout 0 min-slaves-to-write 0', 'replication'],
  ['CONFIG SET min-replicas-to-write 1', undefined],
  ['CONFIG SET client-output-buffer-limit "replica 0 0 0"', 'memory'],
  ['CONFIG SET client-output-buffer-limit "normal 0 0 0 slave 268435456 67108864 60"', undefined],
  ['CONFIG SET stop-writes-on-bgsave-error no', 'persistence'],
  ['CONFIG SET requirepass ""', 'access'],
  ['ACL SETUSER app +@all ~* &*', 'access'],
  ['SET maxmemory 0', undefined],
])('%s removes the safeguard of: %s', (line, protects) => {
  const inputs = [consoleCommand(0, line)];
  const secondStep = { afterUs: 1, inputs };

  expect(findRemovedSafeguard({ remedy, inputs })?.protects).toBe(protects);
  expect(findRemovedSafeguard({ remedy, inputs: [], secondStep })?.protects).toBe(protects);
});
