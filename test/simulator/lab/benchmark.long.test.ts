import { expect, test } from 'vitest';
import { CTRL_C, Lab } from '../../support/terminal/Lab.ts';

const START = 'redis-server --daemonize yes';

function withReplica(): Lab {
  const lab = new Lab();
  lab.type(
    `${START} --repl-diskless-sync-delay 0; mkdir r; ${START} --port 6380 --dir r --replicaof 127.0.0.1 6379`,
    3,
  );
  return lab;
}

function withCluster(): Lab {
  const lab = new Lab();
  lab.type(
    `for p in 700{0..5}; do mkdir $p; ${START} --port $p --dir $p --cluster-enabled yes; done`,
  );
  lab.type('redis-cli --cluster create 127.0.0.1:700{0..5} --cluster-replicas 1 --cluster-yes', 15);
  return lab;
}

test('the default run states its limits, and leaves the real keys on the replica @costly', () => {
  const lab = withReplica();
  const output = lab.type('redis-benchmark -q', 12);

  expect(output).toContain('say nothing about real performance');
  expect(output).toContain('Each test sends only 5000 of the 100000 requests.');
  expect(output.match(/: [\d.]+ requests per second, p50=[\d.]+ msec\n/g)).toHaveLength(20);
  expect(lab.type('redis-cli -p 6380 --raw mget counter:__rand_int__ key:__rand_int__')).toBe(
    '5000\nVXK\n',
  );
});

test('a million requests are limited, and each reply acknowledges a write', () => {
  const lab = withReplica();

  expect(lab.type('redis-benchmark -t incr -n 1000000 -P 16 -c 7', 12)).toMatch(
    /only 100000 of the 1000000[^]*\n {2}100000 requests completed/,
  );
  expect(lab.type('redis-cli get counter:__rand_int__')).toBe('"100000"\n');
  expect(lab.world.ledger.acked).toBe(100_000);
});

test.each([
  [
    'redis-benchmark -n 300 -r 5 --dbnum 2 --csv set k:__rand_int__ v; redis-cli -n 2 dbsize',
    /"set k:__rand_int__ v"(?:,"[\d.]+"){7}\n\(integer\) 5\n$/,
  ],
  ['redis-benchmark -t get -n 9', /"save": 3600 1 300 100 60 10000\n.*"appendonly": no\n/],
  ['redis-benchmark -p 6380 -t set', /Error from server: READONLY/],
  [
    'redis-benchmark -p 1; echo $?',
    /^Could not connect to Redis at 127.0.0.1:1: Connection refused\n1\n$/,
  ],
  ['redis-cli config set requirepass p; redis-benchmark', /replied with error:\nNOAUTH/],
  [
    'redis-cli config set requirepass p; valkey-benchmark -u redis://default:p@localhost -n 9 -q -t get',
    /\nGET: /,
  ],
  ['redis-benchmark -I', /-I is not supported/],
  ['redis-benchmark -n', /^Invalid option "-n" or option argument missing/],
  ['docker run --rm --net host redis:7 redis-benchmark -t ping -n 9 -q', /\nPING_MBULK: /],
  [
    'tar xf redis-7.0.15.tar.gz; cd redis-7.0.15; make; src/redis-benchmark -t get -n 9 -q',
    /\nGET: /,
  ],
])('%s', (line, output) => {
  expect(withReplica().type(line, 3)).toMatch(output);
});

test('Ctrl-C ends a loop and closes its connections', () => {
  const lab = withReplica();
  lab.type('redis-benchmark -l -q -t set -n 2000');
  const countClients = () => lab.type('redis-cli info clients', 1, 2);
  expect(countClients()).toContain('connected_clients:51\n');

  lab.type(CTRL_C);

  expect(countClients()).toContain('connected_clients:1\n');
});

test('a loop with large values ends at its limit', () => {
  expect(withReplica().type('redis-benchmark -l -q -t lpush -d 1000000', 20)).toContain(
    'ended the loop after 99 requests',
  );
});

test('the loss of the server ends the program', () => {
  const lab = withReplica();

  expect(
    lab.type('(sleep 0.5; redis-cli shutdown nosave) & redis-benchmark -t set; echo $?', 3),
  ).toMatch(/Error: Server closed the connection\n[^]*1\n$/);
  expect(lab.hints).toEqual([{ code: 'benchmarkDisconnected' }]);
});

test('only --cluster reaches all masters, and a failover ends it', () => {
  const lab = withCluster();

  expect(lab.type('redis-benchmark -p 7000 -t set -r 99')).toContain('Error from server: MOVED');
  expect(lab.type('redis-benchmark -p 7000 --cluster -t set -n 900')).toContain(
    'cluster mode: yes (3 masters)',
  );
  expect(lab.type('for p in 700{1..5}; do redis-cli -p $p dbsize; done')).toMatch(
    /^(?:\(integer\) \d{3}\n){5}$/,
  );
  expect(
    lab.type(
      '(sleep 0.3; redis-cli -p 7004 cluster failover) & redis-benchmark -p 7000 --cluster -t set',
      3,
    ),
  ).toContain('could not find node with ID');
});
