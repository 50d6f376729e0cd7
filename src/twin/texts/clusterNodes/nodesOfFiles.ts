/** Lists the nodes of a cluster of which only the configuration files are known. */
import { evenSlots } from '../../../formats/setup/evenSlots.ts';
import type { NamedConf } from '../gather.ts';
import { fact, type Fact } from '../TextReading.ts';
import { addressText } from '../topology/Address.ts';
import { fileAddress } from '../../plan/Members.ts';
import { nodeAt, type NodeLine } from './NodeLine.ts';

const MASTERS_MIN = 3;
const ID_CHARS = 40;

/**
 * Assigns the roles as `redis-cli --cluster create` does: the masters are spread over the machines,
 * and a replica runs on another machine than its master if possible.
 *
 * @returns null unless at least three files each give their node's address
 */
export function nodesOfFiles(
  settings: readonly NamedConf[],
  assumed: Fact[],
): readonly NodeLine[] | null {
  const addresses = settings.filter(({ kind }) => kind === 'conf').map(fileAddress);
  const distinct = [...new Map(addresses.map((one) => [addressText(one), one])).values()];
  const servers = distinct.flatMap(({ host, port }) => (host && port ? [{ ip: host, port }] : []));
  if (servers.length < MASTERS_MIN) return null;
  const rankOf = (server: (typeof servers)[number]): number =>
    servers.filter(({ ip }) => ip === server.ip).indexOf(server);
  const spread = servers
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((server, at) => ({ ...server, id: (at + 1).toString(16).padStart(ID_CHARS, '0') }));
  const count = Number(servers.length >= 2 * MASTERS_MIN);
  const slots = evenSlots(Math.floor(servers.length / (1 + count)));
  const masters = spread.slice(0, slots.length);
  assumed.push(
    fact('assumeClusterRoles', { servers: servers.length, masters: masters.length, count }),
  );
  const spare = spread.slice(slots.length);
  const shifts = [...masters.keys()].map((shift) =>
    spare.map((_, at) => masters[(at + shift) % masters.length]),
  );
  const sharing = (owners: (typeof shifts)[number]): number =>
    spare.filter(({ ip }, at) => owners[at]?.ip === ip).length;
  const [owners = []] = shifts.toSorted((a, b) => sharing(a) - sharing(b));
  return [
    ...masters.map((master, at) => ({
      ...nodeAt(master, null, at),
      slots: slots.slice(at, at + 1),
    })),
    ...spare.map((replica, at) => nodeAt(replica, owners[at]?.id ?? null, masters.length + at)),
  ];
}
