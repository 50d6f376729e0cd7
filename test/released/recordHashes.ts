/**
 * Records the state hash at which each of a release's links and labs opens, in a checkout of that release.
 * The file of 59d4e79bb also has those of all earlier releases.
 *
 * RELEASE=ae07a300e node test/released/recordHashes.ts
 */
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import '../../src/simulator/lab/register.ts';
import { HostBench } from '../support/hostBench.ts';
import '../support/withQuickJs.ts';
import { keep } from './keep.ts';
import { KEPT_LABS, KEPT_RUNS } from './keptRuns.ts';
import { nameOfRelease } from './siteSetup.ts';

const hashes: Record<string, string> = {};
for (const { name, link } of [...KEPT_RUNS, ...KEPT_LABS]) {
  if (!name.startsWith(nameOfRelease())) continue;
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  bench.get('run.openLink', { link });
  hashes[name] = bench.get('run.hash', null);
}
keep('stateHashes.json', hashes);
