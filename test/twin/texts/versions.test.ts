import { expect, test } from 'vitest';
import { ENGINE_KNOWLEDGE } from '../../../src/cli/check/engineKnowledge.ts';
import { gather, NOTHING, type Gathered } from '../../../src/twin/texts/gather.ts';
import { problemsOf } from '../../../src/twin/texts/problemsOf.ts';
import { readTexts } from '../../../src/twin/texts/readTexts.ts';
import { twinOf } from '../../../src/twin/plan/twinOf.ts';
import { fullSyncBetween } from '../../../src/twin/texts/versions/fullSyncBetween.ts';
import { releaseOfImage } from '../../../src/twin/texts/versions/NodeRelease.ts';
import { clusterNodesText } from '../../support/clusterNodesText.ts';
import { masterInfo, replicaInfo } from '../../support/infoTexts.ts';

async function gathered(...texts: readonly string[]): Promise<Gathered> {
  let all = NOTHING;
  for (const [at, text] of texts.entries())
    for (const reading of await readTexts(text, ENGINE_KNOWLEDGE))
      all = gather(all, `text ${at}`, reading);
  return all;
}

const problems = async (...texts: readonly string[]): Promise<readonly string[]> =>
  problemsOf(await gathered(...texts)).map(({ severity, code }) => `${severity} ${code}`);

test.for([
  ['redis:7.0.15', 'redis:8.8', 'works'],
  ['redis:7.0.15', 'redis:7.0.2', 'works'],
  ['redis:7.2', 'valkey:9.1', 'works'],
  ['valkey:8.1', 'redis:7.2', 'works'],
  ['redis:7.0', 'redis:7', 'works'],
  ['redis:7.0', 'redis', 'works'],
  ['redis:7.0', 'redis:6.2', 'fails'],
  ['redis:7.2', 'redis:7.0', 'fails'],
  ['redis:7.4', 'redis:7.2', 'fails'],
  ['redis:8.8', 'redis:8.2', 'fails'],
  ['redis:7.4', 'valkey:9.1', 'fails'],
  ['valkey:9.1', 'redis:7.0', 'fails'],
  ['redis:latest', 'redis:7', 'fails'],
  ['redis:7', 'redis:7.0', 'unknown'],
  ['redis:8.6', 'redis:8.0', 'unknown'],
  ['redis:latest', 'redis:8.8', 'unknown'],
  ['valkey:9.1', 'redis:8.8', 'unknown'],
  ['valkey:9.1', 'valkey:8.1', 'unknown'],
] as const)('a full sync from %s to %s: %s', ([master, replica, result]) => {
  expect(fullSyncBetween(releaseOfImage(master), releaseOfImage(replica))).toBe(result);
});

test.for([
  ['redis:7.0.15', 'redis:7.0.11', 'up', []],
  ['redis:8.8.0', 'redis:7.0.15', 'up', ['warning versionNextSync']],
  ['redis:7.2.4', 'redis:7.0.15', 'up', ['warning versionNextSync']],
  ['redis:8.8.0', 'valkey:9.1.0', 'down', ['error versionSyncFails']],
  ['redis:7.0.15', 'redis:8.8.0', 'up', ['warning versionAfterFailover']],
  ['redis:7.0.15', 'redis:8.8.0', 'down', ['error infoLinkNever', 'warning versionAfterFailover']],
  ['valkey:9.1.0', 'redis:8.8.0', 'up', ['warning unknownVersionSync']],
] as const)(
  'INFO of %s and of a replica on %s whose link is %s',
  async ([from, to, link, found]) => {
    const texts = [masterInfo(from), replicaInfo(to, link)];

    expect(await problems(...texts)).toEqual(found);
    expect(await problems(...texts.toReversed())).toEqual(found);
    expect(await problems(texts.join('\n'))).toEqual(found);
  },
);

test('INFO replies give the nodes of a cluster their servers, and the others are unknown', async () => {
  const inCluster = (text: string): string => text.replace('standalone', 'cluster');
  const texts = [
    clusterNodesText(3, (node) => `10.0.0.${node === 3 ? 2 : node === 1 ? 4 : node + 1}`),
    inCluster(replicaInfo('valkey:9.1.0', 'up')),
    inCluster(masterInfo('redis:8.8.0')),
  ];

  const { setup } = twinOf(await gathered(...texts))!;

  expect(setup.processes.map(({ server }) => server ?? setup.server).join()).toBe(
    'redis-8.8,redis-8.8,redis-8.8,valkey-9.1,redis-8.8,redis-8.8',
  );
  expect(await problems(...texts)).toEqual([
    'error versionAddresses',
    'warning versionNextSync',
    'warning unknownVersion',
  ]);
});
