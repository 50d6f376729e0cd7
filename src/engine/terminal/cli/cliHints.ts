/** The hints that follow the errors of redis-cli. */
import { decodeUtf8 } from '../../../base/utf8.ts';
import type { TerminalHint } from '../../../protocol/terminal/TerminalHint.ts';
import type { WorldInput } from '../../../protocol/WorldInput.ts';
import { PROGRAM_NAMES } from '../../../shell/programs/programs.ts';
import { hostOf } from '../../kernel/Host.ts';
import { launchOf } from '../../kernel/LabState.ts';
import { nameOf } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { addressNamed } from '../../network/names.ts';
import { isLoopback } from '../../network/routes.ts';
import { configText } from '../../server/config/config.ts';
import { hintForRejection } from '../../server/dispatch/serverHints.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { tablesOf } from '../../server/tables.ts';
import { DiskFiles } from '../DiskFiles.ts';
import { hintForAddress } from '../hintForAddress.ts';
import { isBoundTo } from '../servers/listeners.ts';
import { rewriteText } from '../servers/writeDirectives.ts';
import { platformOf } from '../TerminalsState.ts';

const NAMED_HOST = /^(?:slaveof|replicaof|cluster meet|sentinel monitor \S+) (\S+) \d/i;

export function hintForRefusal(world: World, host: string, port: number): TerminalHint | null {
  const ip = addressNamed(world, host);
  if (!isLoopback(ip)) return null;
  const running = world.processes.filter(({ state }) => state !== 'dead');
  const meant = running.find((one) => one.port === port);
  if (world.lab === undefined) {
    const node = meant ?? running[0];
    if (node === undefined) return null;
    return {
      code: 'nodeAddress',
      name: node.name,
      address: `${hostOf(world, node).ip}:${node.port}`,
    };
  }
  const server = world.servers[meant?.index ?? -1];
  if (!server) return { code: 'noListener', port, ports: running.map((one) => one.port) };
  return isBoundTo(world, server.process, ip)
    ? null
    : { code: 'notBound', port, bind: configText(server, 'bind') };
}

export function hintForReply(
  world: World,
  node: number,
  { argv, typedLine }: { readonly argv: readonly string[]; readonly typedLine: string },
  error: string | null,
): TerminalHint | null {
  if (error === null)
    return hintForAddress(world, NAMED_HOST.exec(argv.slice(0, 5).join(' '))?.slice(1) ?? []);
  const name = decodeUtf8(argv[0] ?? '');
  const isShellLine = error.startsWith('ERR unknown command')
    ? isProgram(world, name)
    : /^watch$/.test(name) && argv.some((word) => word.includes('redis-cli'));
  if (typedLine !== '' && isShellLine)
    return { code: 'shellLine', name, line: `exit\n${typedLine}` };
  if (error.startsWith('NOAUTH')) return { code: 'needsPassword' };
  if (error.startsWith('MOVED')) return { code: 'moved' };
  const server = world.servers[node];
  if (!server) return null;
  if (error.startsWith('ERR DEBUG command not allowed'))
    return { code: 'debugDisabled', name: nameOf(world, node), inputs: enableDebug(world, server) };
  const hint = hintForRejection(server, argv, error);
  return hint && { code: 'otherServers', ...hint };
}

function isProgram(world: World, name: string): boolean {
  return name.includes('/') || platformOf(world).programs.has(name) || PROGRAM_NAMES.includes(name);
}

/** In a lab, the directive also goes into the server's file, so that it lasts. */
function enableDebug(world: World, server: ServerState): readonly WorldInput[] {
  const { process: node } = server;
  const value = world.lab === undefined ? 'yes' : 'local';
  const restart: WorldInput = {
    type: 'node.restart',
    node,
    files: 'kept',
    directives: `--enable-debug-command ${value}`,
  };
  const path = launchOf(world, node)?.configPath ?? '';
  const old = new DiskFiles(world).readBytes(path);
  if (old === null) return [restart];
  const text = decodeUtf8(
    rewriteText(tablesOf(server).configs, old, { 'enable-debug-command': value }, false),
  );
  return [{ type: 'file.save', path, text }, restart];
}
