/** Builds the clients' Sentinel configuration from a setup. */
import { isSentinel } from '../../../protocol/deployment.ts';
import { hostnameOf } from '../../../formats/setup/hostnameOf.ts';
import type { RunSetup } from '../../../protocol/RunSetup.ts';
import { mastersNamed, type NamedMaster } from '../../../formats/setup/mastersNamed.ts';
import { endpointAt } from '../../connections/endpoints.ts';
import type { ClientsState } from '../ClientsState.ts';
import { createMasterSearch, type MasterSearch } from './MasterSearch.ts';

/**
 * Configures the clients for the masters that a setup's Sentinels monitor: each master's name,
 * initial address and Sentinel addresses.
 */
export function configureSearches(clients: ClientsState, setup: RunSetup): void {
  for (const { host, port, config } of setup.processes.filter(isSentinel)) {
    const ip = setup.hosts[host]?.ip;
    if (ip === undefined) continue;
    for (const master of mastersNamed(config))
      searchFor(clients, setup, master).sentinels.push(endpointAt(clients, ip, port));
  }
}

/**
 * Returns the discovery state for a master, creating it from the configuration of the first
 * Sentinel that monitors that master.
 */
function searchFor(
  clients: ClientsState,
  { hosts, processes }: RunSetup,
  { name, ip, port }: NamedMaster,
): MasterSearch {
  const { searches } = clients;
  const known = searches.find((search) => search.name === name);
  if (known !== undefined) return known;
  const isFirst = searches[0]?.name === '';
  const search = createMasterSearch(isFirst ? 0 : searches.length);
  const master = processes.find(
    (process) =>
      (hosts[process.host]?.ip === ip || hostnameOf(process.name) === ip.toLowerCase()) &&
      process.port === port,
  );
  search.name = name;
  search.written = endpointAt(clients, ip, port);
  search.shard = master?.shard ?? -1;
  searches[search.place] = search;
  return search;
}
