/** The picture's statements about containers, each also compared with the servers' own state. */
import { expect, test } from 'vitest';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { judgeCards } from '../../../../../tools/screen/cards/judgeCards.ts';
import { openPage } from '../../../../../tools/screen/openPage.ts';
import { play } from '../../../../analysis/runs/lab/play.ts';
import { server, type Step } from '../../../../analysis/runs/lab/walks.ts';
import { workspace } from '../../../../support/workspace.ts';

const NETWORKS = 'docker network create front; docker network create back';
const run = (name: string, options = ''): string =>
  `docker run -d --name ${name} ${options} redis:7`;

function pictureAfter(steps: readonly Step[]) {
  const lab = play([...steps, 8]);
  const model = readCards(openPage(workspace.session, lab, 0));
  expect(model.cards.length).toBeGreaterThan(1);
  expect(judgeCards(model, lab).filter(({ why }) => why !== null)).toEqual([]);
  return model;
}

// prettier-ignore
test.each<[string, readonly Step[], Record<string, string>]>([
  ['one network', [run('one'), run('two')], {}],
  ['a network that all share', [NETWORKS, run('one', '--network front'), run('two', '--network back'), 'docker network connect back one'], {}],
  ['two networks', [NETWORKS, run('one', '--network front'), run('two', '--network back'), run('three', '--network back')], { front: 'one', back: 'two three' }],
  ['a server beside a container', [run('one'), 3, server(7000)], { bridge: 'one', host: '7000' }],
  ['two machines', [{ type: 'machine.add' }, run('one'), run('two'), `ssh lab-2 ${run('three')}`], { 'lab-1': 'one two', 'lab-2': 'three' }],
])('containers with %s have the right bands', (_, steps, expected) => {
  const { places, names } = pictureAfter(steps);
  const bands = places.map(({ heading, nodes }) => [heading[0]?.params['name'], nodes.map((node) => names[node]).join(' ')]);
  expect(Object.fromEntries(bands)).toEqual(expected);
});

test('a card shows a published port only while that leads to its server', () => {
  const { cards } = pictureAfter([
    run('one', '-p 7000:6379'),
    run('two', '-p 7001:80'),
    run('three', '-p 7002:6379'),
    5,
    'docker stop three',
  ]);
  const ports = cards.flatMap(({ name, badges }) =>
    badges.flatMap(({ key, params }) => (key === 'cards.publishedPort' ? [[name, params]] : [])),
  );
  expect(ports).toEqual([['one', { port: '7000' }]]);
});

test('the nodes of Compose have the names of their services, unless two projects have the same', () => {
  const up = (project: string, services: string): string =>
    `mkdir ${project}; echo 'services: {${services}}' > ${project}/compose.yaml; (cd ${project}; docker compose up -d)`;
  const { names } = pictureAfter([
    up('shop', 'db: {image: redis}, cache: {image: redis}, copy: {image: redis, scale: 2}'),
    up('blog', 'db: {image: redis}, queue: {image: redis, container_name: jobs}'),
    10,
  ]);
  expect(names.toSorted()).toEqual(['blog-db-1', 'cache', 'copy-1', 'copy-2', 'jobs', 'shop-db-1']);
});

test('a Sentinel that monitors its own loopback address names no server', () => {
  const script = 'echo sentinel monitor m 127.0.0.1 6379 2 > s.conf; redis-sentinel s.conf';
  const { cards, links } = pictureAfter([
    run('one', '-p 6379:6379'),
    3,
    `${run('two')} sh -c '${script}'`,
    30,
  ]);
  expect(cards.find(({ name }) => name === 'two')?.ring?.says.key).toBe('cards.unknownDown');
  expect(links).toEqual([]);
});
