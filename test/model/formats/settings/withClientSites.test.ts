import { expect, test } from 'vitest';
import { differencesOf } from '../../../../src/analysis/runs/compare/differences.ts';
import { reading } from '../../../../src/model/formats/InputError.ts';
import { packSetup, unpackSetup } from '../../../../src/model/formats/runs/packedSetup.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import { checkCountedSetup } from '../../../../src/model/formats/validation/checkCountedSetup.ts';
import { checkSetup } from '../../../../src/model/formats/validation/checkSetup.ts';
import { ENGINE_VERSION } from '../../../../src/model/protocol/RunSetup.ts';
import { DEFAULT_CLUSTER } from '../../../support/manyRuns.ts';

const PLACED = readSettings(DEFAULT_CLUSTER, 'sites 3; client-sites 1 2 3').setup;

test.each([
  ['sites 3', undefined, undefined],
  ['sites 3; client-sites 3', [2], 1],
  ['client-sites 2, 1, sites 2', [1, 0], 2],
  ['sites 2; client-sites 2; instances 3', [1], 3],
])('"%s" puts the instances in the sites %j', (settings, sites, instances) => {
  const { network, workload } = readSettings(DEFAULT_CLUSTER, settings).setup;
  expect([network.sites?.ofInstance, workload.instances]).toEqual([sites, instances]);
});

test.each([
  ['rate 5; replicas 2', [0, 1, 2]],
  ['sites 2', [0, 1]],
  ['sites 1', undefined],
  ['client-sites off', undefined],
])('after "%s", placed instances are in the sites %j', (settings, sites) => {
  expect(readSettings(PLACED, settings).setup.network.sites?.ofInstance).toEqual(sites);
});

test.each([
  ['client-sites 1', 'Write "sites 2; client-sites 1"'],
  ['sites 2; client-sites 1 3', 'with a node in site 3'],
  ['sites 4; client-sites 1 2 3 4', 'at most 3 instances'],
  ['sites 2; client-sites', 'must list one site for each client instance'],
  ['sites 2; client-sites east', "from 1 to 9, not 'east'"],
])('"%s" is rejected', (settings, text) => {
  expect(reading(() => readSettings(DEFAULT_CLUSTER, settings))).toMatchObject({
    error: { text: expect.stringContaining(text) },
  });
});

test('links and saved runs keep the sites of the clients', () => {
  const stored = { ...unpackSetup(packSetup(PLACED)), engineVersion: ENGINE_VERSION };
  expect(checkCountedSetup(stored, () => null)).toMatchObject({
    value: { setup: { network: PLACED.network, workload: PLACED.workload } },
  });
});

test.each([[[]], [[9]], [[0, 0, 0, 0]], ['1']])('a stored list %j is rejected', (ofInstance) => {
  const network = { ...PLACED.network, sites: { ...PLACED.network.sites, ofInstance } };
  expect(checkSetup({ ...PLACED, network }, () => null)).toMatchObject({
    error: { text: expect.stringContaining('sites.ofInstance') },
  });
});

test('a comparison names the setting', () => {
  expect(differencesOf([PLACED, readSettings(PLACED, 'client-sites off').setup])).toEqual([
    { name: 'client-sites', values: ['1 2 3', 'off'] },
  ]);
});
