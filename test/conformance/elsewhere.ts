/**
 * Commands whose replies the differential run cannot compare, with the place where they are tested or the
 * reason.
 */
const LINK = 'about links between servers: test/engine/replication';
const CLUSTER = 'cluster mode: test/conformance/cluster, test/engine/cluster';
const CONNECTION = 'ends, fills or holds up its connection: test/engine/commands';
const MACHINE =
  'ends, saves or describes the machine: test/engine, and redis-cli through the bridge';
const SLOW_SCRIPT = 'an error unless a script is slow: test/engine/scripting/slow.test.ts';

export const ELSEWHERE: Readonly<Record<string, string>> = {
  psync: LINK,
  sync: LINK,
  replconf: LINK,
  replicaof: LINK,
  slaveof: LINK,
  failover: LINK,
  wait: LINK,
  quit: CONNECTION,
  monitor: CONNECTION,
  'client|pause': CONNECTION,
  'config|rewrite': MACHINE,
  shutdown: MACHINE,
  save: MACHINE,
  bgsave: MACHINE,
  bgrewriteaof: MACHINE,
  lastsave: MACHINE,
  'acl|load': 'needs a file: test/engine/acl',
  'acl|save': 'needs a file: test/engine/acl',
  asking: CLUSTER,
  readonly: CLUSTER,
  readwrite: CLUSTER,
  'restore-asking': CLUSTER,
  ...Object.fromEntries(
    [
      'addslots',
      'addslotsrange',
      'bumpepoch',
      'delslots',
      'delslotsrange',
      'failover',
      'flushslots',
      'forget',
      'meet',
      'replicas',
      'replicate',
      'reset',
      'set-config-epoch',
      'setslot',
      'slaves',
      'count-failure-reports',
    ].map((name) => [`cluster|${name}`, CLUSTER]),
  ),
  'latency|graph': 'needs events that were slow: test/conformance/latency.test.ts',
  ...Object.fromEntries(
    ['load', 'loadex', 'unload'].map((name) => [
      `module|${name}`,
      'always an error here: the family `modules`',
    ]),
  ),
  'script|kill': SLOW_SCRIPT,
  'function|kill': SLOW_SCRIPT,
  'script|debug': 'a real server refuses it in a pipeline, and there is no debugger here',
  pfselftest: 'takes a real server most of a second: test/engine/commands/hyperloglog',
};
