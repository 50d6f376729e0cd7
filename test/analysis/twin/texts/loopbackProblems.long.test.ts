/** Loopback addresses among routable ones. */
import { expect, test } from 'vitest';
import { twinOf } from '../../../../src/analysis/twin/plan/twinOf.ts';
import { checkText } from '../../../support/checkGiven.ts';
import { clusterCheckText, nodesText, slotsText } from '../../../support/nodeListText.ts';
import { readProblems } from '../../../support/readProblems.ts';

const at = (ip: string, names: string) =>
  Object.fromEntries(names.split('').map((name) => [name, { ip }]));
const local = (names: string) => at('127.0.0.1', names);
const ERROR = ['error infoLoopback'];

test.each([
  ['all nodes but one', nodesText('b', local('bcdef')), ERROR],
  ['one replica', nodesText('a', local('f')), ERROR],
  ['one replica with IPv6', nodesText('a', at('::1', 'f')), ERROR],
  ['one replica with a name', nodesText('a', at('localhost', 'f')), ERROR],
  ['the node’s own line', nodesText('a', local('a')), []],
  ['no node, beside an empty own address', nodesText('a', at('', 'a')), []],
  ['all nodes', nodesText('a', local('abcdef')), []],
  [
    'all nodes, beside an empty own address',
    nodesText('a', { ...local('bcdef'), a: { ip: '' } }),
    [],
  ],
  ['the entry node of --cluster check', clusterCheckText(local('a')), []],
  ['another node of --cluster check', clusterCheckText(local('b')), ERROR],
  ['one entry of CLUSTER SLOTS', slotsText(local('b')), ['warning unknownLoopback']],
  ['two entries of CLUSTER SLOTS', slotsText(local('ab')), ERROR],
])('a list with a loopback address for %s', async (_, list, kinds) => {
  expect((await readProblems({ list })).kinds).toEqual(kinds);
});

test('another list gives the address that a node’s own line lacks', async () => {
  const { gathered } = await readProblems({ b: nodesText('b'), a: nodesText('a', local('a')) });

  expect(gathered.nodes?.[0]?.ip).toBe('10.3.0.1');
});

test('the loopback address is no machine whose failure gives an error', async () => {
  const { findings } = await checkText(nodesText('b', local('bcdef')));

  expect(findings!.map(({ id }) => id)).toEqual(['info-loopback/pasted-text']);
  expect(findings![0]?.fix).toContain('cluster-announce-ip');
});

test('the results that do not depend on that address remain @costly', async () => {
  const list = nodesText('a', { ...at('10.3.0.1', 'ad'), ...local('bce'), f: null });
  const { findings } = await checkText(list);

  expect(findings!.map(({ id }) => id).toSorted()).toEqual([
    'info-loopback/pasted-text',
    'no-replica/pasted-text',
    'one-machine/10.3.0.1',
  ]);
  expect(findings!.map(({ title, detail, fix }) => title + detail + fix).join()).not.toContain(
    '192.0.2.',
  );
});

const sentinelConf = (master: string, replica: string): string =>
  `sentinel monitor jobs ${master} 6379 2\nsentinel known-replica jobs ${replica} 6380\n`;
const masterInfo = (...hosts: string[]): string =>
  `# Replication\nrole:master\n${hosts.map((ip, n) => `slave${n}:ip=${ip},port=638${n},state=online,offset=9,lag=0\n`).join('')}`;
const entry = (ip: string, port: number, more: string): string =>
  `name jobs ip ${ip} port ${port} flags ${more} `.replaceAll(' ', '\n');
const QUESTION = ['warning unknownLoopbackPeer'];

test('a Sentinel that announces a routable address and monitors a loopback one raises a question', async () => {
  const conf = `sentinel announce-ip 10.3.0.1\n${sentinelConf('127.0.0.1', '127.0.0.1')}`;

  expect((await readProblems({ 's.conf': conf })).kinds).toEqual(QUESTION);
});

test.each([
  [{ 's.conf': sentinelConf('127.0.0.1', '10.3.0.2') }, ['error replyLoopback']],
  [{ 's.conf': sentinelConf('10.3.0.1', '127.0.0.1') }, ['error replyLoopback']],
  [{ 's.conf': sentinelConf('127.0.0.1', '127.0.0.1') }, []],
  [
    { reply: entry('10.3.0.1', 6_379, 'master quorum 2') + entry('::1', 6_380, 'slave') },
    ['error replyLoopback'],
  ],
  [{ info: masterInfo('10.3.0.2', '127.0.0.1') }, QUESTION],
  [{ '10.3.0.1:6379': masterInfo('127.0.0.1') }, QUESTION],
  [{ '127.0.0.1:6379': masterInfo('10.3.0.2') }, []],
  [{ info: masterInfo('127.0.0.1', '127.0.0.1') }, []],
])('the addresses in %j', async (texts, expected) => {
  const { kinds, gathered } = await readProblems(texts);
  const twin = twinOf(gathered);
  const isMixed = expected.length > 0;

  expect(kinds).toEqual(expected);
  expect(twin?.assumptions.some(({ code }) => code === 'assumeUnknownMachines')).toBe(isMixed);
  expect(isMixed && twin?.setup.hosts.some(({ ip }) => /^127\.|^::1/.test(ip))).toBe(false);
});
