/** Chooses the server of a random run. */
import { SERVER_NAMES, type ServerName } from '../../src/protocol/servers/serverNames.ts';
import { pick, type RandomSource } from './RandomSource.ts';

/** Lower seeds choose among three servers, so that each regression seed keeps the run that failed. */
const FIRST_SEED_WITH_ALL_SERVERS = 10_000_000;
const THREE_SERVERS: readonly ServerName[] = ['redis-7.0', 'redis-8.8', 'valkey-9.1'];

export function serversOfSeed(seed: number): readonly ServerName[] {
  return seed < FIRST_SEED_WITH_ALL_SERVERS ? THREE_SERVERS : SERVER_NAMES;
}

export function drawServer(random: RandomSource): ServerName {
  return pick(random, serversOfSeed(random.streams.seed));
}
