import { expect, test } from 'vitest';
import { commandHelp } from '../../../src/engine/index.ts';
import { english } from '../../../src/views/help/english.ts';

test('the help calls missing what is missing', () => {
  const names = new Set(commandHelp().map(({ name }) => name.toLowerCase()));

  expect(english.simplifiedText).toContain('Scripts and functions are not simulated yet');
  expect(['eval', 'fcall'].filter((name) => names.has(name))).toEqual([]);
  expect(['cluster failover', 'migrate', 'xadd'].filter((name) => !names.has(name))).toEqual([]);
});
