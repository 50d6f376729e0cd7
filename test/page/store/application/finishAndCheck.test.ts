import { expect, onTestFinished, test } from 'vitest';
import type { ToHost, ToPage } from '../../../../src/model/protocol/messages.ts';
import { openRun } from '../../../../src/page/store/actions.ts';
import { finishAndCheck } from '../../../../src/page/store/application/finishAndCheck.ts';
import { applicationSetup } from '../../../support/ApplicationRun.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

/** Sends no summary until the second step of a finish, like a busy worker. */
class LateHost extends QuickHost {
  seeks = Infinity;

  override postMessage(message: ToHost) {
    if (message.name === 'run.again') this.seeks = 0;
    if (message.name === 'transport.seek') this.seeks++;
    // This host's clock reaches the next summary only while no request is waiting.
    setImmediate(() => super.postMessage(message));
  }

  protected override deliver(message: ToPage) {
    if (message.kind !== 'event' || message.name !== 'summary' || this.seeks >= 2)
      super.deliver(message);
  }
}

test('Finish and check reaches its result although the summaries are late', async () => {
  const host = new LateHost();
  onTestFinished(() => host.terminate());
  const isReady = connectHost(workspace, host);
  host.host.start();
  await isReady;
  const source = `const request = (redis) => redis.incr('n');
    async function finalCheck(history, redis) { history.expect((await redis.get('n')) === null); }`;
  await openRun(workspace, applicationSetup(source, 'mode replication; replicas 0'));

  await finishAndCheck(workspace.session);

  expect(workspace.session.state.summary?.application?.verdict).toBe('broken');
});
