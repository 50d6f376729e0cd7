/**
 * Settings for node placement: `sites 2`, `site-latency 10` (round trip in ms), `S3, C/1 in site
 * 3`. It also applies `client-sites`.
 */
import type { RunSetup, SitesSetup } from '../../protocol/RunSetup.ts';
import {
  nodesBySite,
  SITES_MAX,
  spreadOverSites,
  DEFAULT_SITE_LATENCY_US,
} from '../setup/sites.ts';
import { NodeDirectory } from '../faults/NodeDirectory.ts';
import { inLine, InputError } from '../InputError.ts';
import { parseDurationUs } from '../quantities.ts';
import { isSecretDirective } from '../setup/secretDirectives.ts';
import { CLIENT_SITES, withClientSites } from './withClientSites.ts';
import { MILLISECONDS, findSetting, splitSettings, integerOf, type Setting } from './Setting.ts';

const PLACING = /^(.+) in site ?(\S+)$/i;
const ROUND_TRIP_MS_MAX = 10_000;

export function isPlacementSetting(setting: Setting): boolean {
  const { name } = setting;
  return ['sites', 'site-latency', CLIENT_SITES].includes(name) || placementIn(setting) !== null;
}

/** Returns the parts of a setting such as `S3 in site 2`, or null for any other setting. */
export function placementIn({
  name,
  text,
}: Pick<Setting, 'name' | 'text'>): { readonly nodes: string; readonly site: string } | null {
  const [, nodes, site = ''] = (isSecretDirective(name) ? null : PLACING.exec(text)) ?? [];
  return nodes === undefined ? null : { nodes, site };
}

/**
 * @param base the deployment before any settings; its nodes keep their sites unless the set of
 *   nodes has changed
 */
export function withSites(setup: RunSetup, base: RunSetup, settings: readonly Setting[]): RunSetup {
  const { sites: previous, ...network } = setup.network;
  const [counted, distance] = ['sites', 'site-latency'].map((name) => findSetting(settings, name));
  const count = counted ? integerOf(counted, 1, SITES_MAX) : Math.max(1, nodesBySite(base).length);
  const latencyUs = distance
    ? oneWayUs(distance)
    : (previous?.latencyUs ?? DEFAULT_SITE_LATENCY_US);
  const isKept = previous !== undefined && counted === undefined && setup.hosts === base.hosts;
  const ofHost = [...(isKept ? previous : spreadOverSites(setup, count, latencyUs)).ofHost];
  const directory = new NodeDirectory(setup);
  for (const { text } of settings.filter(isPlacementSetting)) {
    const [, who, value = ''] = PLACING.exec(text) ?? [];
    for (const node of who === undefined ? [] : inLine(text, () => directory.group(who)))
      ofHost[setup.processes[node]?.host ?? 0] =
        integerOf({ name: 'site', value }, 1, SITES_MAX) - 1;
  }
  const sites: SitesSetup = { ofHost, latencyUs };
  const placed = ofHost.some((site) => site > 0) ? { ...network, sites } : network;
  return withClientSites({ ...setup, network: placed }, previous?.ofInstance, settings);
}

/**
 * Converts the `site-latency` setting (a round trip in ms) to a one-way latency in µs. The value
 * may be a fraction, because availability zones are often less than a millisecond apart.
 */
function oneWayUs(setting: Setting): number {
  const us = /\.\d{3}$/.test(setting.value) ? NaN : parseDurationUs(setting.value, 1_000);
  if (us >= 0 && us <= ROUND_TRIP_MS_MAX * 1_000) return Math.round(us / 2);
  return integerOf(setting, 0, ROUND_TRIP_MS_MAX, MILLISECONDS) * 500;
}

/**
 * Rejects a `site-latency` that has no effect on any deployment that it applies to. An explicit
 * `sites 1` disables sites on purpose, so the latency is allowed then.
 *
 * @param text the settings that may contain `site-latency`
 * @param others the settings that are applied together with them
 */
export function checkSiteLatency(
  text: string,
  others: readonly string[],
  setups: readonly RunSetup[],
): void {
  const latency = findSetting(splitSettings(text), 'site-latency');
  if (latency === undefined || setups.some(({ network }) => network.sites !== undefined)) return;
  if (findSetting([text, ...others].flatMap(splitSettings), 'sites') !== undefined) return;
  const line = latency.text;
  const message = `"${line}" has no effect, because this deployment has only one site. Write "sites 2; ${line}".`;
  throw new InputError('latencyWithoutSites', message, { line });
}
