/** Members of a cluster come, go, change places, and are not where they were. */
import { at, kill, restart } from '../sentinel/watch.ts';
import { hostIp } from '../../formats/setup/expandSetup.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { idOf, operation, typed, type Run } from './cluster.ts';

const [A, B, , A1, , C1, A2] = [0, 1, 2, 3, 4, 5, 6];
const ALL = [0, 1, 2, 3, 4, 5];

export const HAND_OVER = operation(
  'handOver',
  {
    en: 'The machine of A needs a restart at 10 s, and is back at 16 s. A/1 can take over before, without a lost write and with hardly a pause.',
    zh: 'A 所在的机器要在第 10 秒重启，第 16 秒回来。A/1 可以事先接任，不丢写入，几乎没有停顿。',
  },
  { en: 'Before that', zh: '在此之前' },
  [
    { label: { en: 'nothing is done', zh: '什么也不做' }, before: [] },
    { label: 'CLUSTER FAILOVER', before: at(8, typed(A1, 'CLUSTER FAILOVER')) },
  ].map(({ label, before }) => [
    label,
    {},
    [...before, ...at(10, ...kill(A)), ...at(16, ...restart(A))],
  ]),
);

export const ORPHAN = operation(
  'orphan',
  {
    en: 'A has two replicas, B has one and loses it at 8 s. One of A may move over. At 20 s B dies, too: who takes its slots?',
    zh: 'A 有两个副本，B 只有一个，第 8 秒失去了它。A 的一个副本可以搬过去。第 20 秒 B 也死亡：谁来接管它的槽？',
  },
  { en: 'cluster-allow-replica-migration', zh: 'cluster-allow-replica-migration' },
  ['no', 'yes'].map((isAllowed) => [
    isAllowed,
    { isUneven: true, config: { 'cluster-allow-replica-migration': isAllowed } },
    [...at(8, ...kill(4)), ...at(20, ...kill(B))],
  ]),
);

export const TAKEOVERS = operation(
  'takeovers',
  {
    en: 'A dies at 8 s, and two people act at once: each tells another replica to TAKEOVER, which asks nobody. Two masters claim the same slots. Who wins, and what becomes of writes?',
    zh: 'A 在第 8 秒死亡，两个人同时行动：各让一个副本执行 TAKEOVER，它不征求任何人同意。两个主节点声称拥有同样的槽。谁赢？写入会怎样？',
  },
  { en: 'The second one acts', zh: '第二个人行动' },
  [
    { label: { en: 'at the same time', zh: '在同一时刻' }, seconds: 8.5 },
    { label: { en: '1 s later', zh: '晚 1 秒' }, seconds: 9.5 },
  ].map(({ label, seconds }) => [
    label,
    { topology: { replicasPerMaster: 2 } },
    [
      ...at(8, ...kill(A)),
      ...at(8.5, typed(A1, 'CLUSTER FAILOVER TAKEOVER')),
      ...at(seconds, typed(A2, 'CLUSTER FAILOVER TAKEOVER', 1)),
    ],
  ]),
);

export const FORGOTTEN = operation(
  'forgotten',
  {
    en: 'C/1 is taken away at 8 s, and forgotten at 10 s. That holds for a minute: whoever still knows it tells the others. At 20 s somebody starts it again, and it remembers everybody.',
    zh: 'C/1 在第 8 秒被撤走，第 10 秒被其他节点忘掉。这只管一分钟：仍认识它的节点会告诉别人。第 20 秒有人又启动了它，而它记得所有人。',
  },
  { en: 'Forgotten by', zh: '忘记它的' },
  [
    { label: { en: 'A alone', zh: '只有 A' }, nodes: [A] },
    { label: { en: 'everybody', zh: '所有节点' }, nodes: ALL.filter((node) => node !== C1) },
  ].map(({ label, nodes }) => [
    label,
    {},
    [
      ...at(8, ...kill(C1)),
      ...at(10, ...nodes.map((node) => typed(node, `CLUSTER FORGET ${idOf(C1)}`, node))),
      ...at(20, ...restart(C1)),
      ...at(80, typed(A, 'CLUSTER NODES'), typed(C1, 'CLUSTER NODES')),
    ],
  ]),
);

function announce(ipOf: (node: number) => string) {
  return ALL.map((node) => typed(node, `CONFIG SET cluster-announce-ip ${ipOf(node)}`, node));
}

/** An address like a container's: nobody outside can reach it. */
function containerIp(node: number): string {
  return `172.17.0.${node + 2}`;
}

export const NEW_ADDRESSES = operation(
  'newAddresses',
  {
    en: 'At 8 s all nodes announce new addresses. For four seconds clients notice nothing, because their connections stay open. Then A dies, clients ask for a new map, and are sent wherever the nodes say they are. Corrected at 24 s.',
    zh: '第 8 秒所有节点都宣告了新地址。已有连接不受影响，所以前四秒客户端一切正常。然后 A 死亡，客户端要一张新的槽表，被指向节点自称所在的地方。第 24 秒改正。',
  },
  { en: 'cluster-announce-ip', zh: 'cluster-announce-ip' },
  [
    { label: { en: 'of the container', zh: '容器内的地址' }, ipOf: containerIp },
    { label: { en: 'of the machine', zh: '机器的地址' }, ipOf: hostIp },
  ].map(({ label, ipOf }) => [
    label,
    {},
    [
      ...at(8, ...announce(ipOf)),
      ...at(12, ...kill(A)),
      ...at(24, ...announce(hostIp).filter(({ node }) => node !== A)),
    ],
  ]),
);

/** The first addresses that nobody has: six nodes and their clients have one each. */
function newIp(node: number): string {
  return hostIp(7 + node);
}

function moved(node: number): WorldInput {
  return { type: 'node.restart', node, files: 'kept', address: 'new' };
}

const ALL_AT_ONCE = at(8, ...kill(...ALL), ...ALL.map(moved));

export const NEW_PODS = operation(
  'newPods',
  {
    en: 'Each node is a container, and gets another IP whenever it starts: from 8 s on, all do. Whoever comes back tells those whom it finds where its nodes.conf says. If all have moved, it finds nobody.',
    zh: '每个节点都是一个容器，每次启动都会换一个 IP：从第 8 秒起全部重启。回来的节点按 nodes.conf 里的地址去找别人，并告诉它们自己的新地址。如果大家都搬了，它谁也找不到。',
  },
  { en: 'They start', zh: '重启方式' },
  [
    [
      { en: 'one by one', zh: '逐个' },
      ALL.flatMap((node) => at(8 + node * 4, ...kill(node), moved(node))),
    ],
    [{ en: 'all at once', zh: '同时' }, ALL_AT_ONCE],
    [
      { en: 'all at once, then meet', zh: '同时，然后 MEET' },
      [
        ...ALL_AT_ONCE,
        ...at(
          20,
          ...ALL.slice(1).map((node) => typed(A, `CLUSTER MEET ${newIp(node)} ${7_000 + node}`)),
        ),
      ],
    ],
  ].map(([label, inputs]) => [label, { config: { appendonly: 'yes' } }, inputs] as Run),
);
