import { expect, test } from 'vitest';
import { summarize } from '../../../src/simulator/engine/observers/summarize.ts';
import { behaviourOf, hasSharedMachineOnly } from '../../../src/page/store/behaviourOf.ts';
import { offersUpgrade } from '../../../src/page/store/faultActions.ts';
import { offersAdding } from '../../../src/page/store/offersOperations.ts';
import { isClusterRun } from '../../../src/page/store/run.ts';
import { ObservedRun } from '../../support/observedRun.ts';
import { Lab } from '../../support/terminal/Lab.ts';
import { workspace } from '../../support/workspace.ts';

function readOffers({ world }: Lab | ObservedRun) {
  workspace.session.setState({ setup: world.shared.setup, summary: summarize(world, []) });
  return {
    isCluster: isClusterRun(workspace.session.state),
    addsNodes: offersAdding(workspace.session),
    upgrades: offersUpgrade({ accepts: behaviourOf(workspace.session.state.setup).accepts }),
    sharesMachine: hasSharedMachineOnly(workspace.session.state),
  };
}

test('the page offers new nodes and an upgrade in a run whose setup defines its servers', () => {
  expect(readOffers(new ObservedRun().to(100))).toEqual({
    isCluster: true,
    addsNodes: true,
    upgrades: true,
    sharesMachine: false,
  });
});

test("the page follows a lab's servers, and offers neither new nodes nor an upgrade", () => {
  const lab = new Lab();
  const never = { addsNodes: false, upgrades: false };
  lab.type('redis-server --daemonize yes');
  expect(readOffers(lab)).toEqual({ ...never, isCluster: false, sharesMachine: false });

  lab.type('redis-server --daemonize yes --port 7000 --cluster-enabled yes');
  expect(readOffers(lab)).toEqual({ ...never, isCluster: true, sharesMachine: true });
});
