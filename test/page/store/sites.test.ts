import { expect, test } from 'vitest';
import { countSetup } from '../../../src/model/formats/setup/countSetup.ts';
import { readSettings } from '../../../src/model/formats/settings/readSettings.ts';
import {
  formOf,
  isOnlyWorkloadChanged,
  runOf,
} from '../../../src/page/views/dialogs/setup/setupForm.ts';
import { DEFAULT_CLUSTER } from '../../support/manyRuns.ts';

const PLACED = countSetup(
  readSettings(DEFAULT_CLUSTER, 'sites 2; site-latency 30; A/1 in site 1').setup,
);

function formWith(numbers: object) {
  const form = formOf(PLACED);
  return { ...form, numbers: { ...form.numbers, ...numbers } };
}

test('the setup form leaves nodes in their sites, until there are other nodes or sites', () => {
  expect(runOf(formWith({})).network).toEqual(PLACED.network);
  expect(runOf(formWith({ sites: '3', siteLatency: '2' })).network.sites).toEqual({
    ofHost: [0, 1, 2, 1, 2, 0],
    latencyUs: 1_000,
  });
  expect(runOf(formWith({ replicas: '0' })).network.sites?.ofHost).toEqual([0, 1, 0]);
  expect(runOf(formWith({ sites: '1' })).network).not.toHaveProperty('sites');
});

test.each([
  ['2', { ofInstance: [0, 1], instances: 2, clients: 4 }],
  ['3', { ofInstance: [0, 1, 2], instances: 3, clients: 3 }],
  ['1', { clients: 8 }],
  ['4', { clients: 8 }],
])('a new deployment with %s sites has the clients %j', (sites, expected) => {
  const form = formOf(countSetup(DEFAULT_CLUSTER));
  const wanted = { ...form, numbers: { ...form.numbers, sites } };
  const { network, workload } = runOf(wanted);

  const { instances, clients } = workload;
  expect({ ofInstance: network.sites?.ofInstance, instances, clients }).toEqual(expected);
  expect(runOf({ ...wanted, hasClientSites: false }).workload).toEqual(DEFAULT_CLUSTER.workload);
});

test('the form keeps the sites of the clients until the user removes them', () => {
  const setup = countSetup(readSettings(DEFAULT_CLUSTER, 'sites 3; client-sites 3 3').setup);
  const { network, workload } = setup;

  expect(runOf(formOf(setup))).toMatchObject({ network, workload });
  expect(runOf({ ...formOf(setup), hasClientSites: false }).network.sites).not.toHaveProperty(
    'ofInstance',
  );
});

test('other sites need a new run, whatever else was changed', () => {
  expect(isOnlyWorkloadChanged(formWith({ rate: '5' }), PLACED)).toBe(true);
  expect(isOnlyWorkloadChanged(formWith({ rate: '5', sites: '3' }), PLACED)).toBe(false);
});
