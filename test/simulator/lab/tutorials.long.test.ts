/** The usual steps of tutorials, with each server in the foreground of its own terminal. */
import { expect, test } from 'vitest';
import { summarizeLedger } from '../../../src/simulator/engine/index.ts';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { labSetup } from '../../../src/model/formats/setup/labSetup.ts';
import { SERVER_NAMES } from '../../../src/model/protocol/servers/serverNames.ts';
import { sampleOf } from '../../support/sampleOf.ts';
import { CTRL_C, Lab } from '../../support/terminal/Lab.ts';

function startClusterNodes(lab: Lab, first: number, last: number) {
  lab.type(`$ mkdir -p {${first}..${last}}`);
  for (let port = first; port <= last; port++) {
    lab.save(
      `${port}/redis.conf`,
      `port ${port}`,
      'cluster-enabled yes',
      'cluster-config-file nodes.conf',
      'cluster-node-timeout 5000',
      'appendonly yes',
    );
    const log = lab.type(
      `# A new terminal\n$ cd ${port}\n$ /path/to/redis-server ./redis.conf`,
      1,
      port - 6998,
    );
    expect(log).toMatch(/No cluster configuration found, I'm \w{40}/);
    expect(log).not.toContain('not simulated');
  }
}

function createCluster(lab = new Lab()) {
  startClusterNodes(lab, 7000, 7005);
  lab.type(
    'redis-cli --cluster create 127.0.0.1:700{0..2} \\\n127.0.0.1:700{3..5} \\\n--cluster-replicas 1',
  );
  expect(lab.type('yes', 15)).toContain('[OK] All 16384 slots covered');
  return lab;
}

const idOf = (lab: Lab, port: number) =>
  lab.type(`redis-cli -p ${port} cluster nodes | grep myself`).slice(0, 40);

/** Takes the hint's offer, and then repeats the command. */
function typeDebug(lab: Lab, line: string, seconds: number) {
  expect(lab.type(line)).toContain('DEBUG command not allowed');
  lab.give(...lab.hints.flatMap((hint) => hint.inputs ?? []));
  lab.wait(15);
  return lab.type(line, seconds);
}

test.each(sampleOf(SERVER_NAMES, 1))(
  'a cluster on %s is resharded under traffic, and survives DEBUG SEGFAULT @costly',
  (server) => {
    const lab = createCluster(new Lab(labSetup(server)));
    expect(lab.type('$ redis-cli -c -p 7000\nredis 127.0.0.1:7000> set foo bar\nquit')).toContain(
      '-> Redirected to slot [12182] located at 127.0.0.1:7002\nOK\n127.0.0.1:7002> ',
    );
    lab.give({ type: 'workload.set', workload: { ...DEFAULT_SETUP.workload, ratePerSecond: 50 } });
    for (const line of [
      'redis-cli --cluster reshard 127.0.0.1:7000',
      '1000',
      idOf(lab, 7000),
      'all',
    ])
      lab.type(line);
    lab.type('yes', 20);
    expect(lab.type('redis-cli --cluster check 127.0.0.1:7000')).toMatch(/:7000 .* 6461 slots/);

    expect(typeDebug(lab, 'redis-cli -p 7002 debug segfault', 15)).toBe(
      'Error: Server closed the connection\n',
    );

    expect(lab.type('redis-cli -c -p 7000 get foo')).toBe('"bar"\n');
    expect(lab.type('redis-server ./redis.conf', 10, 4)).toContain('Node configuration loaded');
    expect(lab.type('redis-cli -p 7000 cluster nodes | grep :7002')).toContain(' slave ');
    expect(summarizeLedger(lab.world).acked).toBeGreaterThan(500);
  },
);

test('a master and its replica join a cluster, and get slots from every master @costly', () => {
  const lab = createCluster();
  startClusterNodes(lab, 7006, 7007);
  lab.type('redis-cli --cluster add-node 127.0.0.1:7006 127.0.0.1:7000', 5);
  const id = idOf(lab, 7006);
  lab.type(
    `$ redis-cli -p 7000 --cluster add-node 127.0.0.1:7007 127.0.0.1:7000 --cluster-slave --cluster-master-id ${id}`,
    10,
  );

  lab.type(`$ redis-cli  -p 7000  --cluster reshard 127.0.0.1:7000\n400\n${id}\nall\nyes`, 10);

  expect(lab.type('redis-cli --cluster info 127.0.0.1:7000')).toMatch(
    /:7006 .* 400 slots \| 1 slaves/,
  );
  expect(lab.type('redis-cli -p 7000 cluster slots')).toContain('(integer) 7007');
});

test('nodes meet and get their slots by hand', () => {
  const lab = new Lab();
  startClusterNodes(lab, 7000, 7002);
  lab.type(
    'redis-cli -c -p 7000\n127.0.0.1:7000> CLUSTER MEET 127.0.0.1 7001\nCLUSTER MEET 127.0.0.1 7002',
    3,
  );
  const slots = Array.from({ length: 5_001 }, (_, slot) => slot).join(' ');
  expect(lab.type(`CLUSTER ADDSLOTS ${slots}\nCLUSTER INFO\nexit`)).toContain(
    'cluster_state:fail\ncluster_slots_assigned:5001',
  );

  lab.type(
    'redis-cli -p 7001 cluster addslots {5001..10000}; redis-cli -p 7002 cluster addslots $(seq 10001 16383)',
    6,
  );

  expect(lab.type('redis-cli -p 7000 cluster info')).toMatch(/^cluster_state:ok/);
});

/** Both servers keep their files in the home directory. */
function startPair(...shared: readonly string[]) {
  const lab = new Lab();
  lab.save('primary.conf', ...shared, 'appendonly yes', 'appendfilename "primary.aof"');
  lab.save('replica.conf', ...shared, 'port 6380', '', '# The master', 'slaveof 127.0.0.1 6379');
  lab.type('$ redis-server ./primary.conf  # The master', 1, 2);
  lab.type('$ redis-server ./replica.conf', 8, 3);
  return lab;
}

const PASSWORDS = ['requirepass fig', 'masterauth fig'];

test('slaveof in a file starts a replica', () => {
  expect(startPair().type('redis-cli -p 6380 INFO replication')).toContain(
    'role:slave\nmaster_host:127.0.0.1\nmaster_port:6379\nmaster_link_status:up',
  );
});

test('MONITOR on a replica shows a write that another terminal sends to the master', () => {
  const lab = startPair(...PASSWORDS);
  lab.type('redis-cli -p 6380\nAUTH fig\nMONITOR', 1, 4);

  lab.type('redis-cli \nAUTH fig\n127.0.0.1:6379> SET foo bar');

  expect(lab.type('', 0, 4)).toMatch(/\[0 127\.0\.0\.1:6379\] "SELECT" "0"\n.* "SET" "foo" "bar"/);
});

test.each([
  ['DEBUG SLEEP', []],
  ['DEBUG SLEEP', PASSWORDS],
  ['Ctrl-C', PASSWORDS],
])('three Sentinels fail over after %s, with %j', (fault, passwords) => {
  const lab = startPair(...passwords);
  for (const at of [0, 1, 2]) {
    const login = passwords.length > 0 ? 'sentinel auth-pass shop fig' : '';
    lab.save(
      `s${at}.conf`,
      `port 500${at}`,
      'sentinel monitor shop 127.0.0.1 6379 2',
      'sentinel down-after-milliseconds shop 5000',
      login,
    );
    lab.type(`redis-server ./s${at}.conf --sentinel`, 3, 4 + at);
  }
  expect(lab.type('redis-cli -p 5000\nSENTINEL master shop', 1, 7)).toMatch(
    /"num-other-sentinels"\n\d+\) "2"/,
  );

  if (fault === 'Ctrl-C') lab.type(CTRL_C, 12, 2);
  else
    typeDebug(lab, `redis-cli -p 6379 ${passwords.length > 0 ? '-a fig' : ''} DEBUG sleep 30`, 12);

  expect(lab.type('redis> SENTINEL get-master-addr-by-name shop', 1, 7)).toContain('2) "6380"');
  expect(lab.type('', 0, 4)).toMatch(/\+sdown[^]*\+switch-master/);
  expect(lab.type('grep monitor s0.conf', 1, 8)).toBe('sentinel monitor shop 127.0.0.1 6380 2\n');
  lab.type(CTRL_C, 1, 4);
  expect(lab.type('redis-sentinel s0.conf', 1, 4)).toContain('+monitor master shop 127.0.0.1 6380');
});
