/** The shell equivalents of `move-slots`. redis-cli itself cannot move a chosen range of slots. */
import type { SlotTransfer } from '../../protocol/SlotMigration.ts';
import { profileNamed } from '../../protocol/servers/profiles.ts';
import { serverOf } from '../kernel/Installation.ts';
import type { World } from '../kernel/World.ts';
import { DEFAULTS } from '../operator/readOptions.ts';
import { idOf, listSlotOwners } from './clusterNodes.ts';
import { cliText, forEachText, PASSWORD, quote, untilText } from './lines.ts';
import { endpointOf } from './nodes.ts';

/** The script stops at an error, so that a slot never changes its owner before its keys have moved. */
export function keyByKeyScript(
  world: World,
  { first, last, source, target }: SlotTransfer,
): string {
  const from = `${cliText(world, source)} -e`;
  const to = `${cliText(world, target)} -e`;
  const { ip, port } = endpointOf(world, target);
  const login = world.clients.logins.servers;
  const auth = login === null ? '' : ` AUTH2 ${quote(login.user)} ${PASSWORD}`;
  const assign = `CLUSTER SETSLOT $slot NODE ${idOf(world, target)}`;
  const others = listSlotOwners(world).filter((node) => node !== source && node !== target);
  return [
    `for slot in $(seq ${first} ${last}); do`,
    `  ${to} CLUSTER SETSLOT $slot IMPORTING ${idOf(world, source)} || break`,
    `  ${from} CLUSTER SETSLOT $slot MIGRATING ${idOf(world, target)} || break`,
    `  until [ "$(${from} CLUSTER COUNTKEYSINSLOT $slot)" = 0 ]; do`,
    String.raw`    ${from} CLUSTER GETKEYSINSLOT $slot ${DEFAULTS.pipeline} | tr '\n' '\0' |`,
    `      xargs -0 ${from} MIGRATE ${quote(ip)} ${port} '' 0 ${DEFAULTS.timeoutMs}${auth} KEYS || break 2`,
    '  done',
    `  ${to} ${assign} || break`,
    `  ${forEachText(world, [source, ...others], (cli) => `${cli} ${assign}`)}`,
    'done',
  ].join('\n');
}

export function atomicScript(world: World, { first, last, source, target }: SlotTransfer): string {
  const from = cliText(world, source);
  const to = cliText(world, target);
  const lines = profileNamed(serverOf(world, source)).rules.sourceStartsMigration
    ? [
        `${from} CLUSTER MIGRATESLOTS SLOTSRANGE ${first} ${last} NODE ${idOf(world, target)}`,
        untilText(
          `${from} CLUSTER GETSLOTMIGRATIONS | paste -d ' ' - - | grep -m 1 '^state ' | grep -E 'success|failed|cancelled'`,
        ),
      ]
    : [
        `task=$(${to} CLUSTER MIGRATION IMPORT ${first} ${last})`,
        untilText(`${to} CLUSTER MIGRATION STATUS ID "$task" | grep -E '^(completed|canceled)$'`),
      ];
  return lines.join('\n');
}
