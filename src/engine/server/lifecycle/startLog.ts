/**
 * The lines that a redis-server logs before it loads its data. Source: redis 7.0.15, server.c,
 * main.
 */
import { holdsData } from '../../../protocol/deployment.ts';
import type { World } from '../../kernel/World.ts';
import { configText, remarkOn } from '../config/config.ts';
import { tablesOf } from '../tables.ts';
import { modeOf } from '../mode.ts';
import { log, type LogLevel, type ServerState } from '../ServerState.ts';
import { profileOf, rulesOf } from '../profile.ts';

/** The process ID shown in INFO and the log. */
export function processId(server: ServerState): number {
  return 1000 + server.process;
}

export function logStart(world: World, server: ServerState): void {
  const build = 'bits=64, commit=00000000, modified=0';
  const { product, version } = profileOf(server);
  const lines = [
    `oO0OoO0OoO0Oo ${product} is starting oO0OoO0OoO0Oo`,
    `${product} version=${version}, ${build}, pid=${processId(server)}, just started`,
    'Configuration loaded',
  ];
  for (const line of lines) log(world, server, startLevel(server), line);
  for (const spec of tablesOf(server).configs.specs.values()) {
    const remark = remarkOn(spec, configText(server, spec.name));
    if (remark !== null) log(world, server, 'warning', remark);
  }
  log(world, server, 'notice', 'monotonic clock: POSIX clock_gettime');
}

export function logInitialized(world: World, server: ServerState): void {
  const port = world.processes[server.process]?.port ?? 0;
  log(world, server, 'notice', `Running mode=${modeOf(server)}, port=${port}.`);
  if (holdsData(server)) log(world, server, startLevel(server), 'Server initialized');
}

export function logReady(world: World, server: ServerState): void {
  const listener = rulesOf(server).connectionInfo ? ' tcp' : '';
  log(world, server, 'notice', `Ready to accept connections${listener}`);
}

function startLevel(server: ServerState): LogLevel {
  return rulesOf(server).startLogAsNotice ? 'notice' : 'warning';
}
