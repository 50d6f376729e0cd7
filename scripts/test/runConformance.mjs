/**
 * `npm run conformance`: runs all tests that use real Redis programs, and prints `N passed, N
 * failed`.
 *
 * With arguments, it runs only the differential test: `-- --family lists --seeds 2 --commands
 * 20000`.
 *
 * - `--cluster` runs both servers as cluster nodes that own half of the slots.
 * - `--family scripts` generates Lua programs, calls to Lua's libraries, invalid Lua code, and
 *   scripts and functions that call Redis commands (`test/conformance/lua`).
 * - `--events` also compares keyspace events. It is meant for the families of data commands other
 *   than `sets`: `--server redis-8.8 --family fieldExpiry,newerCommands --events`.
 * - `--server` also works with `--cluster` and `--steps`. The tool prints how many replies it
 *   tolerated, and the data and the replication stream must still match.
 * - `--sentinel` sends the same commands, hello messages and vote requests to a real and a
 *   simulated Sentinel. Their replies, converged state and published events must match. Time values
 *   and the iteration order of Redis's hash tables are ignored.
 *
 * `--steps 30` applies the same random operations to six real and six simulated cluster nodes,
 * which takes about a minute for each seed. The operations change the membership, slots, roles or
 * epochs, write data, or kill, pause or restart a node, with or without its files. When both
 * clusters have converged, the replies, the data, nodes.conf and each node's CLUSTER NODES, SLOTS,
 * SHARDS and INFO must match. Simulated nodes take the IDs of the real ones, so that epoch
 * collisions resolve the same way. Other random values are ignored or compared by their order
 * (`test/conformance/cluster`). The tool confirms a difference by repeating the test, and prints it
 * with the seed and the shortest sequence that reproduces it. On Valkey, a seed ends early if the
 * clusters differ after a real node has repeated a MEET.
 *
 * Without arguments, it also runs the tests below. If a test repeats its steps and a difference
 * does not recur, the test passes and prints the difference.
 *
 * - `test/conformance/replication` compares random promotions, manual failovers and link failures
 *   without Cluster.
 * - `test/conformance/newerFiles.slow.test.ts` exchanges DUMP payloads, RDB files and append-only files
 *   with each newer server, and attaches a real replica of each to a simulated master.
 * - `test/conformance/bridge` connects redis-cli, redis-benchmark, ioredis, node-redis and a real
 *   replica to simulated nodes.
 * - `test/conformance/programs` tests nine published libraries for locks, rate limits, queues and
 *   socket.io while their master is killed, on real and simulated servers. All nine are tested with
 *   Sentinel, and six also with Cluster.
 * - Further tests compare blocked clients, client tracking, the command table, time-dependent
 *   behaviour, protocol errors and RDB files.
 */
import { printTally, tallyVitest } from './tally.mjs';

const asked = process.argv.slice(2);
if (asked.length > 0) {
  const { run } = await import('../../bin/run.mjs');
  process.exitCode = await run(process.execPath, [
    'scripts/runNode.mjs',
    'test/conformance/cli.ts',
    ...asked,
  ]);
} else {
  printTally([
    await tallyVitest('conformance', { projects: ['conformance*'], files: [], label: 'full' }),
  ]);
}
