import { expect, test } from 'vitest';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { nodesBySite, overSites } from '../../../src/formats/setup/sites.ts';
import { DEFAULT_SETUP } from '../../../src/scenarios/defaultSetup.ts';

const plain = expandSetup(DEFAULT_SETUP);

test('masters go round the sites, and each replica stands one further', () => {
  const setup = overSites(plain, 3, 500);
  const names = nodesBySite(setup).map((site) => site.map((node) => setup.processes[node]?.name));

  expect(names).toEqual([
    ['A', 'C/1'],
    ['B', 'A/1'],
    ['C', 'B/1'],
  ]);
  expect(setup.network).toMatchObject({ ...plain.network, sites: { latencyUs: 500 } });
});

test('a single site is none', () => {
  expect(overSites(plain, 1, 500)).toBe(plain);
});
