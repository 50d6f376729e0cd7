/**
 * Puts a real and a simulated deployment through the same incidents. Once both have converged, each
 * Sentinel must report the same view, except for times, IDs, offsets and epochs, which are random.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Argv } from '../Family.ts';
import { RealClient } from '../RealServer.ts';
import { missingServer } from '../../../tools/realServers/serverPrograms.ts';
import { comparable } from './comparable.ts';
import { NODES, realDeployment, simulatedDeployment, type Deployment } from './Deployment.ts';

const ALL = [3, 4, 5];
const QUESTIONS: readonly Argv[] = [
  ['ROLE'],
  ['INFO', 'sentinel'],
  ['SENTINEL', 'MASTER', 'mymaster'],
  ['SENTINEL', 'REPLICAS', 'mymaster'],
  ['SENTINEL', 'SENTINELS', 'mymaster'],
  ['SENTINEL', 'CKQUORUM', 'mymaster'],
  ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'],
  ['SENTINEL', 'INFO-CACHE', 'mymaster'],
];
/**
 * The slowest case is a returning master, which is demoted after slightly more than ten seconds.
 */
const TIMEOUT_MS = 40_000;
const LOOK_MS = 200;

interface Incident {
  readonly name: string;
  readonly happens: (side: Deployment) => Promise<unknown>;
  /** The condition that each queried Sentinel's view must finally satisfy. */
  readonly until: (belief: string) => boolean;
  /** The Sentinels to query, by default all. */
  readonly among?: readonly number[];
}

/** Whether a Sentinel's view shows both replicas connected to the given node as their master. */
function isFollowed(belief: string, node: number): boolean {
  const link = `master-link-status $ok $master-host $127.0.0.1 $master-port $node${node}`;
  return belief.split(link).length === 3 && belief.includes(`*[$127.0.0.1 $node${node}]`);
}

const isHealthy = (belief: string): boolean =>
  !belief.includes('_down') && !belief.includes('disconnected');

const INCIDENTS: readonly Incident[] = [
  {
    name: 'the Sentinels discover all instances',
    happens: () => Promise.resolve(),
    until: (belief) => isFollowed(belief, 0) && belief.includes('+OK 3 usable Sentinels'),
  },
  {
    name: 'a replica dies',
    happens: (side) => side.kill(1),
    until: (belief) => belief.includes('s_down,slave,disconnected'),
  },
  {
    name: 'the replica restarts and becomes the preferred candidate',
    happens: async (side) => {
      await side.start(1);
      await ask(side, 1, [['CONFIG', 'SET', 'replica-priority', '10']]);
      await ask(side, 2, [['CONFIG', 'SET', 'replica-priority', '20']]);
    },
    until: (belief) => isHealthy(belief) && /priority \$10 .*priority \$20 /.test(belief),
  },
  {
    name: 'a user requests a failover',
    happens: (side) => ask(side, 3, [['SENTINEL', 'FAILOVER', 'mymaster']]),
    until: (belief) => isFollowed(belief, 1),
  },
  {
    name: 'the new master dies',
    happens: (side) => side.kill(1),
    until: (belief) => belief.includes('*[$127.0.0.1 $node2]') && belief.includes('s_down,slave'),
  },
  {
    name: 'the killed master restarts as a master and is made a replica',
    happens: (side) => side.start(1),
    until: (belief) => isHealthy(belief) && isFollowed(belief, 2),
  },
  {
    name: 'a Sentinel crashes when it is elected',
    happens: (side) =>
      ask(side, 3, [
        ['SENTINEL', 'SIMULATE-FAILURE', 'crash-after-election'],
        ['SENTINEL', 'FAILOVER', 'mymaster'],
      ]),
    until: (belief) => belief.includes('s_down,sentinel,disconnected'),
    among: [4, 5],
  },
  {
    name: 'the crashed Sentinel restarts and remembers all instances',
    happens: (side) => side.start(3),
    until: (belief) => isHealthy(belief) && isFollowed(belief, 2),
  },
];

let sides: readonly Deployment[] = [];

beforeAll(async () => {
  const missing = missingServer('redis-7.0');
  if (missing !== null) throw new Error(missing);
  sides = [await realDeployment(), await simulatedDeployment()];
});
afterAll(() => Promise.all(sides.map((side) => side.stop())));

async function ask(side: Deployment, node: number, commands: readonly Argv[]): Promise<string[]> {
  const client = await RealClient.open(side.firstPort + node);
  const replies = await client.send(commands);
  client.close();
  return replies;
}

const CHANCE = /\$(slave-repl-offset|config-epoch|voted-leader|voted-leader-epoch) \$[^ \]]*/g;

/** A Sentinel's view, normalized so that both sides can be compared. */
async function beliefOf(side: Deployment, node: number): Promise<string> {
  const replies = await ask(side, node, QUESTIONS);
  const texts = QUESTIONS.map((argv, at) => comparable(argv, named(side, replies[at] ?? '')));
  return texts.join('\n').replaceAll(CHANCE, '$$$1 (chance)');
}

/**
 * Replaces each port with a node name and each ID with a placeholder of the same length, so that
 * replies can be compared.
 */
function named({ firstPort }: Deployment, reply: string): string {
  const ports = Array.from({ length: NODES }, (_, node) => String(firstPort + node));
  const text = reply.replaceAll(/[0-9a-f]{40}/g, 'i'.repeat(40));
  // Match complete numbers only, because port 18000 is also a prefix of the failover timeout
  // 180000.
  return text.replaceAll(/\d+/g, (number) =>
    ports.includes(number) ? `node${ports.indexOf(number)}` : number,
  );
}

test.each(INCIDENTS)(
  '$name',
  async ({ happens, until, among = ALL }) => {
    await Promise.all(sides.map(happens));
    const look = async (): Promise<readonly (readonly string[])[]> =>
      Promise.all(sides.map((side) => Promise.all(among.map((node) => beliefOf(side, node)))));
    const isAtRest = async (): Promise<boolean> => {
      const [real = [], simulated = []] = await look();
      return [...real, ...simulated].every(until) && real.join() === simulated.join();
    };
    // A timeout is reported by the assertion below.
    await vi.waitUntil(isAtRest, { timeout: TIMEOUT_MS, interval: LOOK_MS }).catch(() => false);
    const [real = [], simulated = []] = await look();

    expect(simulated).toEqual(real);
    expect(real.every(until)).toBe(true);
  },
  3 * TIMEOUT_MS,
);
