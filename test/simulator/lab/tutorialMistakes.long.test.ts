/** Mistakes and races in public tutorials. */
import { expect, test } from 'vitest';
import { Lab } from '../../support/terminal/Lab.ts';

const REBALANCE = 'redis-cli --cluster rebalance 127.0.0.1:7001 --cluster-use-empty-masters';
const BLOCK = '# mkdir a b\n# This is the next step.\n# cd a\n# docker ps \\\n  -a\n# cd ..';

function rebalanceEarly(lab: Lab, pauseS: number): string {
  lab.type(
    'for p in 700{1..4}; do mkdir $p; redis-server --port $p --dir $p --cluster-enabled yes --daemonize yes; done',
    3,
  );
  lab.type('redis-cli --cluster create 127.0.0.1:700{1..3} --cluster-yes', 8);
  lab.type('for k in {1..30}; do redis-cli -c -p 7001 set $k 1; done');
  return lab.type(
    `redis-cli --cluster add-node 127.0.0.1:7004 127.0.0.1:7001; sleep ${pauseS}; ${REBALANCE}`,
    12,
  );
}

test.each([
  [0.5, 'migrationToUnknown', 'redis-cli -p 7004 cluster setslot 5461 stable'],
  [2, 'migrationWhileDown', 'redis-cli --cluster fix 127.0.0.1:7001 --cluster-yes'],
])(
  'a rebalance %d s after add-node gets the hint %s, whose advice works @costly',
  (pauseS, code, repair) => {
    const lab = new Lab();
    rebalanceEarly(lab, pauseS);

    expect(lab.hints).toEqual([{ code }]);
    lab.type(repair, 3);
    expect(lab.type(`${REBALANCE}; echo "status $?"`, 30)).toMatch(/status 0\n$/);
  },
);

test('a rebalance while the nodes disagree gets a hint', () => {
  const lab = new Lab();
  rebalanceEarly(lab, 0.1);

  expect(lab.hints).toContainEqual({ code: 'nodesDisagree' });
});

test('a block with root prompts gets one hint for all its commands', () => {
  const lab = new Lab();
  lab.type(BLOCK);

  expect(lab.hints).toEqual([
    { code: 'rootPrompt', line: 'mkdir a b\ncd a\ndocker ps \\\n  -a\ncd ..' },
  ]);
  lab.type('# cd b');
  expect(lab.hints).toEqual([{ code: 'rootPrompt', line: 'cd b' }]);
});

test.each([
  ['tar -zxvf redis-7.0.15.tar.gz /usr/local', 'tar: /usr/local: Not found in archive'],
  ['tar xf redis-7.0.15.tar.gz; cd redis-7.0.15; /opt/none/make', '/opt/none/make: No such file'],
])('`%s` fails', (line, error) => {
  expect(new Lab().type(line)).toContain(error);
});

test.each([
  'tar -zxvf redis-7.0.15.tar.gz -C /tmp --strip-components 1',
  'tar xf redis-7.0.15.tar.gz redis-7.0.15/redis.conf',
  'tar xf redis-7.0.15.tar.gz; /usr/bin/make -C redis-7.0.15',
])('`%s` succeeds', (line) => {
  expect(new Lab().type(`${line}; echo $?`)).toBe('0\n');
});

test('the download of a Compose file says that the file is empty', () => {
  const lab = new Lab();
  lab.type('curl -o compose.yml https://example.com/compose.yml');

  expect(lab.hints).toMatchObject([{ code: 'emptyDownload', line: 'nano compose.yml' }]);
});
