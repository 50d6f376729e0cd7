/**
 * Clusters of hundreds of nodes, which start settled: masters with a replica each, that go round the sites, each replica
 * one site further.
 */
import { expandSetup } from '../formats/setup/expandSetup.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import { nodesBySite, overSites } from '../formats/setup/sites.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';
import { DEFAULT_SETUP } from './defaultSetup.ts';
import type { Choice, Said, Scenario } from './Scenario.ts';
import { at, cut, kill } from './sentinel/watch.ts';

/** One way: 1 ms there and back, as between the zones of a cloud's region. */
const SITE_LATENCY_US = 500;
const FAULT_S = 10;

interface Run {
  readonly label: string | Said;
  readonly config?: RunSetup['config'];
  readonly inputs: (sites: readonly (readonly number[])[]) => readonly TimedInput[];
}

function choicesOf(
  name: string,
  masters: number,
  siteCount: number,
  runs: readonly Run[],
): readonly Choice[] {
  const topology = { ...DEFAULT_SETUP.topology, masters };
  const plain = expandSetup({ ...DEFAULT_SETUP, topology, settled: true });
  const spread = overSites(plain, siteCount, SITE_LATENCY_US);
  const sites = nodesBySite(spread);
  return runs.map(({ label, config, inputs }, index) => ({
    label: typeof label === 'string' ? { en: label, zh: label } : label,
    setup: {
      ...spread,
      scenario: `${name}-${index + 1}`,
      config: { ...plain.config, 'cluster-node-timeout': '15000', ...config },
    },
    inputs: inputs(sites),
  }));
}

/** IQ stands in the second site and its replica in the third; IP and its replica stand in the first two. */
const [IP, IQ] = [249, 250];

function cutOffAndKill(label: Said, master: number): Run {
  return {
    label,
    config: { 'cluster-require-full-coverage': 'no' },
    inputs: ([first = [], second = [], third = []]) =>
      at(
        FAULT_S,
        cut(
          third,
          [...first, ...second].toSorted((a, b) => a - b),
        ),
        ...kill(master),
      ),
  };
}

const THOUSAND: Scenario = {
  name: 'thousand',
  about: {
    en: 'At 10 s site 3 is cut off, and a master on this side is killed. Some 25 s later the copies of site 3’s 166 masters stand for election; many collide, and try again a minute later. Only a person can help the shard whose copy is behind the wall: look for red.',
    zh: '第 10 秒机房 3 被切断，这一侧的一个主节点被杀死。约 25 秒后，机房 3 的 166 个主节点的副本参加选举；许多撞在一起，一分钟后再试。副本在墙那边的那个分片只能靠人：请找红色。',
  },
  setting: { en: 'The killed master’s copy is', zh: '被杀死的主节点的副本' },
  choices: choicesOf('thousand', 500, 3, [
    cutOffAndKill({ en: 'behind the wall', zh: '在墙那边' }, IQ),
    cutOffAndKill({ en: 'on this side', zh: '在这一侧' }, IP),
  ]),
};

const RACK_LOST: Scenario = {
  name: 'rackLost',
  about: {
    en: 'Five racks, drawn as sites. At 10 s the fifth loses power, with 40 masters. Their copies ask for votes at once; those that collide wait four timeouts, a minute. With full coverage required, all clients wait with them.',
    zh: '五个机架，画作机房。第 10 秒第五个机架断电，上面有 40 个主节点。它们的副本同时请求投票；撞在一起的要等四个超时，也就是一分钟。如果要求全覆盖，所有客户端都跟着等。',
  },
  setting: { en: 'cluster-require-full-coverage', zh: 'cluster-require-full-coverage' },
  choices: choicesOf(
    'rackLost',
    200,
    5,
    ['yes', 'no'].map((label) => ({
      label,
      config: { 'cluster-require-full-coverage': label },
      inputs: (sites) =>
        at(
          FAULT_S,
          ...(sites.at(-1) ?? []).map((node) => ({ type: 'host.powerCut', node }) as const),
        ),
    })),
  ),
};

const DROWNED: Scenario = {
  name: 'drowned',
  about: {
    en: '1000 nodes; A is killed at 10 s. A short timeout replaces it sooner, and is paid for all day: compare the messages a second, at the head of the list of nodes. At 5000 the run may fall behind your clock.',
    zh: '1000 个节点；A 在第 10 秒被杀死。超时越短，换得越快，但代价整天都在付：请比较节点列表顶部的每秒消息数。设为 5000 时，运行可能跟不上你的时钟。',
  },
  setting: { en: 'cluster-node-timeout', zh: 'cluster-node-timeout' },
  choices: choicesOf(
    'drowned',
    500,
    3,
    ['5000', '15000', '30000'].map((label) => ({
      label,
      config: { 'cluster-node-timeout': label },
      inputs: () => at(FAULT_S, ...kill(0)),
    })),
  ),
};

export const LARGE_SCENARIOS: readonly Scenario[] = [THOUSAND, RACK_LOST, DROWNED];
