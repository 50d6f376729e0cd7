/**
 * The DEBUG subcommands that imitate a network failure, by closing bus links or dropping packets.
 *
 * Source: redis 7.0.15, debug.c, debugCommand. Rules LK10 and PK7 in cluster/SPEC.md.
 */
import { isOption, readInteger } from '../../server/table/arguments.ts';
import type { DebugCommand } from '../../server/dispatch/DebugCommand.ts';
import { unknownDebug } from '../../server/dispatch/unknownDebug.ts';
import type { Call } from '../../server/dispatch/CommandSpec.ts';
import { printableArgument } from '../../server/resp/errors.ts';
import { error, OK, type Reply } from '../../server/resp/Reply.ts';
import { NONE } from '../nodeTable/BusTable.ts';
import { knownColumn } from './commandArgs.ts';
import { freeInLink, freeOutLink } from '../bus/links.ts';
import { endQuiet } from '../fastPaths/quietNode.ts';

/** Differs from Redis: a missing link is ignored, whereas a real server crashes. */
function killLinks(call: Call): Reply {
  const { world, server, argv } = call;
  const [, word = '', act = '', direction = '', id = ''] = argv;
  if (!isOption(act, 'kill')) return unknownDebug(word);
  if (server.cluster === null)
    return error('ERR Debug option only available for cluster mode enabled setup!');
  const column = knownColumn(world, server, id);
  if (column === NONE) return error(`ERR Unknown node ${printableArgument(id)}`);
  const isAll = isOption(direction, 'all');
  const isTo = isAll || isOption(direction, 'to');
  const isFrom = isAll || isOption(direction, 'from');
  if (!isTo && !isFrom) return error(`ERR Unknown direction ${printableArgument(direction)}`);
  if (isTo) freeOutLink(world, server, column);
  if (isFrom) freeInLink(world, server, column);
  return OK;
}

/** Differs from Valkey: the type -2 does not select every packet. */
function setPacketFilter({ argv, server }: Call): Reply {
  const type = readInteger(argv[2] as string);
  if (typeof type !== 'number') return type;
  if (server.cluster !== null) server.cluster.droppedType = type;
  endQuiet(server);
  return OK;
}

export const debugCluster: readonly DebugCommand[] = [
  { name: 'clusterlink', min: 5, max: 5, run: killLinks },
  { name: 'drop-cluster-packet-filter', min: 3, max: 3, run: setPacketFilter },
];
