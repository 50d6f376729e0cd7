/** The setting that puts the instances of the clients in sites: `client-sites 1 2 3`, or `client-sites off`. */
import { INSTANCES_MAX } from '../../protocol/limits.ts';
import type { RunSetup, SitesSetup } from '../../protocol/RunSetup.ts';
import { InputError, shortened } from '../InputError.ts';
import { SITES_MAX } from '../setup/sites.ts';
import { findSetting, integerOf, type Setting } from './Setting.ts';

export const CLIENT_SITES = 'client-sites';

export function writeClientSites(sites: SitesSetup | undefined): string {
  return sites?.ofInstance?.map((site) => site + 1).join(' ') ?? 'off';
}

/**
 * The setting also sets the number of instances, unless the settings state that number.
 *
 * @param inherited the sites of the instances before any settings. One that has no node left is dropped.
 * @throws InputError
 */
export function withClientSites(
  setup: RunSetup,
  inherited: readonly number[] | undefined,
  settings: readonly Setting[],
): RunSetup {
  const { sites } = setup.network;
  const setting = findSetting(settings, CLIENT_SITES);
  const ofInstance = setting
    ? readSites(setting, sites)
    : (inherited ?? []).filter((site) => sites?.ofHost.includes(site));
  if (sites === undefined || ofInstance.length === 0) return setup;
  const network = { ...setup.network, sites: { ...sites, ofInstance } };
  if (setting === undefined || findSetting(settings, 'instances')) return { ...setup, network };
  return { ...setup, network, workload: { ...setup.workload, instances: ofInstance.length } };
}

function readSites(setting: Setting, sites: SitesSetup | undefined): readonly number[] {
  if (/^off$/i.test(setting.value)) return [];
  const line = shortened(setting.text);
  const words = setting.value.split(/[ ,]+/).filter((word) => word !== '');
  if (words.length === 0 || words.length > INSTANCES_MAX) {
    const text = `"${line}" must list one site for each client instance, and there are at most ${INSTANCES_MAX} instances. Write "client-sites 1 2", or "client-sites off".`;
    throw new InputError('badClientSites', text, { line, max: INSTANCES_MAX });
  }
  const numbers = words.map((value) => integerOf({ name: CLIENT_SITES, value }, 1, SITES_MAX));
  const site = numbers.find((number) => !sites?.ofHost.includes(number - 1));
  if (site === undefined) return numbers.map((number) => number - 1);
  const count = Math.max(2, ...numbers);
  const text = `"${line}" needs a deployment with several sites, and with a node in site ${site}. Write "sites ${count}; ${line}".`;
  throw new InputError('clientsWithoutSite', text, { line, site, sites: count });
}
