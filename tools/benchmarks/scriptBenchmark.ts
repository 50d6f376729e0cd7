/** One script on one node, without network. It has to end within its first turn, for no time passes here. */
import { directClient } from '../../src/engine/index.ts';
import { loneWorld } from './executionBenchmarks.ts';
import type { Clock } from './measureSlices.ts';

export interface ScriptFigures {
  /** Of one call in the best round, µs. */
  readonly simulatedUs: number;
  /** What one call costs the simulated server, virtual µs. */
  readonly chargedUs: number;
  /** Error replies: a row that counts any measures nothing. */
  readonly errors: number;
}

const ROUNDS = 4;

export function measureScript(nowMs: Clock, argv: readonly string[], times: number): ScriptFigures {
  const world = loneWorld();
  const client = directClient(world, 0);
  const command = client.prepare(...argv);
  const beforeUs = client.cpuUs();
  const rounds = Array.from({ length: ROUNDS }, () => {
    const startMs = nowMs();
    for (let call = 0; call < times; call++) client.run(command);
    return ((nowMs() - startMs) * 1000) / times;
  });
  const chargedUs = (client.cpuUs() - beforeUs) / (ROUNDS * times);
  return { simulatedUs: Math.min(...rounds), chargedUs, errors: client.errors() };
}
