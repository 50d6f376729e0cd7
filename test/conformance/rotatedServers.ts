import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { missingServer, NEWER_SERVERS } from '../../tools/realServers/serverPrograms.ts';
import { sampleOf } from '../support/sampleOf.ts';

const MISSING = NEWER_SERVERS.filter((server) => missingServer(server) !== null);
const INSTALLED = NEWER_SERVERS.filter((server) => !MISSING.includes(server));

/**
 * The servers of a slow comparison: Redis 7.0, and one newer server that the seed selects. Missing
 * servers are listed too, so that their tests are reported as skipped.
 */
export const ROTATED_SERVERS: readonly ServerName[] = [
  'redis-7.0',
  ...sampleOf(INSTALLED, 1),
  ...MISSING,
];
