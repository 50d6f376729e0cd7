/** Finds a master that a Sentinel also lists as a replica, and will therefore make a replica of itself. */
import { quoteArgument } from '../../../../model/base/splitWords.ts';
import { cliCommand } from '../reachability/cliCommand.ts';
import type { ConfFile } from '../readRedisConf.ts';
import { about, fact, type Fact } from '../TextReading.ts';
import { isShortName, mayBeOneServer } from '../topology/mayBeOneServer.ts';
import {
  addressInDirective,
  addressText,
  isIp,
  isSameAddress,
  type ReportedAddress,
} from '../topology/ReportedAddress.ts';
import type { FileMaster } from './SentinelFile.ts';

/** @param entry the address under which the Sentinel lists a replica */
export function ownListingParams(
  name: string,
  master: ReportedAddress,
  entry: ReportedAddress,
): Fact['params'] {
  const address = addressText(master) ?? '?';
  return {
    name,
    address,
    entry: addressText(entry) ?? '?',
    cli: cliCommand(address, '').trimEnd(),
    entryCli: cliCommand(addressText(entry), '').trimEnd(),
    resets: cliCommand(null, `SENTINEL RESET ${quoteArgument(name)}`),
  };
}

export function findOwnListings({ sentinels, directives }: ConfFile): readonly Fact[] {
  return (sentinels?.masters ?? []).flatMap((monitored) => {
    const master = addressInDirective(monitored.address);
    const same = monitored.replicas.find((one) => isSameAddress(addressInDirective(one), master));
    const listed = same ?? findPossibleAlias(monitored);
    if (listed === undefined) return [];
    const params = ownListingParams(monitored.name, master, addressInDirective(listed));
    const found = same
      ? fact('confOwnReplica', params, 'error')
      : fact('unknownReplicaEntry', params, 'warning');
    const directive = `sentinel known-replica ${monitored.name} ${listed}`;
    return [about(found, monitored.name, directives.find(({ name }) => name === directive)?.line)];
  });
}

/** A master with a hostname whose replicas all have IP addresses is ordinary, and so is the reverse. */
function findPossibleAlias({ address, replicas }: FileMaster): string | undefined {
  const master = addressInDirective(address);
  const hasIp = ({ host }: ReportedAddress): boolean => isIp(host ?? '');
  const isUsualForm = replicas.some((one) => hasIp(addressInDirective(one)) === hasIp(master));
  return replicas.find((one) => {
    const entry = addressInDirective(one);
    const isException = isUsualForm && hasIp(entry) !== hasIp(master);
    return mayBeOneServer(entry, master) && (isException || isShortName(entry, master));
  });
}
