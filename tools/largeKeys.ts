/**
 * `npm run large-keys` records the CPU time of operations on large keys on two real servers, and
 * prints it beside the simulated time. Run it on an idle machine.
 */
import { writeFileSync } from 'node:fs';
import { measureReal } from './largeKeys/measureReal.ts';
import { measureSimulated } from './largeKeys/measureSimulated.ts';
import { OPERATIONS } from './largeKeys/operations.ts';
import { missingServer } from './realServers/serverPrograms.ts';

const SERVERS = ['redis-7.0', 'valkey-9.1'] as const;
const RECORDING = 'test/fidelity/largeKeys.json';

const advice = SERVERS.map(missingServer).find((text) => text !== null);
if (advice !== undefined) {
  console.error(advice);
  process.exit(2);
}

const simulated = measureSimulated();
const recording: Record<string, Record<string, number>> = {};
console.log(['CPU time in ms'.padEnd(30), 'simulated', ...SERVERS].join('\t'));
for (const [name, operation] of Object.entries(OPERATIONS)) {
  const times: Record<string, number> = {};
  for (const server of SERVERS)
    times[server] = Number((await measureReal(server, operation)).toFixed(1));
  recording[name] = times;
  console.log([name.padEnd(30), simulated[name]?.toFixed(1), ...Object.values(times)].join('\t'));
}
writeFileSync(RECORDING, `${JSON.stringify(recording, null, 2)}\n`);
