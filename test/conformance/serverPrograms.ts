/**
 * Locates the programs of the real servers that the conformance tests compare with.
 *
 * Redis 7.0.15 is taken from the PATH. The newer servers are installed in
 * `.build/servers/<name>/bin`, which `.ci/install` does with micromamba.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { DEFAULT_SERVER, type ServerName } from '../../src/protocol/servers/serverNames.ts';

/** The prefix of each server's program names, and the exact version that is simulated. */
const RELEASES: Readonly<Record<ServerName, readonly [prefix: string, version: string]>> = {
  'redis-7.0': ['redis', '7.0.15'],
  'redis-7.2': ['redis', '7.2.11'],
  'redis-7.4': ['redis', '7.4.7'],
  'valkey-8.1': ['valkey', '8.1.1'],
  'redis-8.8': ['redis', '8.8.0'],
  'valkey-9.1': ['valkey', '9.1.0'],
};

export { NEWER_SERVERS } from '../support/newerServers.ts';

type Program = 'server' | 'cli' | 'check-rdb' | 'check-aof';

/** The command that starts one of a server's programs, such as its `redis-cli` or `valkey-cli`. */
export function serverProgram(server: ServerName, program: Program = 'server'): string {
  const name = `${RELEASES[server][0]}-${program}`;
  return server === DEFAULT_SERVER ? name : resolve('.build/servers', server, 'bin', name);
}

/**
 * Returns installation advice if a server's programs are missing or have another version, and
 * otherwise null.
 */
export function missingServer(server: ServerName): string | null {
  const [prefix, version] = RELEASES[server];
  const advice =
    server === DEFAULT_SERVER
      ? `Install Redis ${version} (Debian: apt-get install redis-server redis-tools) and run again.`
      : `Install it with: micromamba create -y -p "$PWD/.build/servers/${server}" -c conda-forge ${prefix}-server=${version}`;
  for (const program of [serverProgram(server), serverProgram(server, 'cli')]) {
    const found = spawnSync(program, ['--version'], { encoding: 'utf8' });
    if (found.error !== undefined) return `${program} was not found. ${advice}`;
    if (program.endsWith('-server') && !found.stdout.includes(`v=${version}`))
      return `${program} is ${found.stdout.trim()}. ${advice}`;
  }
  return null;
}

/**
 * The condition for `describe.skipIf` in tests that need a real server. If the server is missing,
 * it prints how to install it.
 */
export function isServerMissing(server: ServerName): boolean {
  const advice = missingServer(server);
  if (advice !== null) process.stderr.write(`Skipping the tests that need ${server}: ${advice}\n`);
  return advice !== null;
}
