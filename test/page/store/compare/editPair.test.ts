import { expect, onTestFinished, test } from 'vitest';
import { faultTexts } from '../../../../src/analysis/runs/compare/pairFaults.ts';
import { NodeDirectory } from '../../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../../src/model/formats/faults/readFaults.ts';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import { compareStore, openPair } from '../../../../src/page/store/compare/compare.ts';
import { replaceFaults } from '../../../../src/page/store/compare/editPair.ts';
import { LocalHost } from '../../../../tools/build/site/LocalHost.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

test.each([
  [['8 pause A'], 'kill A'],
  [['4 promote A/1', '8 pause A'], 'kill A/1'],
])('after %j, the fault that kills the master is "%s"', async (lines, fault) => {
  void connectHost(workspace, new LocalHost());
  onTestFinished(replaceWorkspace);
  const setup = setupOf({ name: 'pair', world: { kind: 'replication', replicas: 1 } });
  const run = { setup, inputs: readScript(lines, new NodeDirectory(setup)) };
  const pair = [run, run] as const;
  openPair(pair, 0);

  await replaceFaults(workspace.session, pair, 'kill');

  expect(compareStore.getState().pair?.map((one) => faultTexts(one).at(-1))).toEqual([
    fault,
    fault,
  ]);
});
