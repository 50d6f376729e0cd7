import { afterEach, beforeEach, expect, test } from 'vitest';
import { requestLoadRemedies } from '../../../../src/page/store/headline/requestLoadRemedies.ts';
import { provideBackgroundHost } from '../../../../src/page/store/link/backgroundHost.ts';
import { trafficSetup } from '../../../support/engine/trafficRun.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';

const ADD_SHARD = [{ kind: 'addShard', effect: { helps: 'fully' } }];
const forbidWorkers = () => provideBackgroundHost(() => expect.unreachable());

let host: QuickHost;

beforeEach(async () => {
  replaceWorkspace();
  host = await QuickHost.connect();
  const setup = trafficSetup({ rate: 7_000, topology: { masters: 1, replicasPerMaster: 0 } });
  await workspace.ask('run.open', { setup, inputs: [], atUs: 3_500_000 });
});
afterEach(() => {
  host.terminate();
  forbidWorkers();
});

test('the remedies for an overload are tested outside the overloaded worker', async () => {
  host.refused.add('load.remedies');
  provideBackgroundHost(() => new QuickHost());

  expect(await requestLoadRemedies(workspace.session, new AbortController().signal)).toMatchObject(
    ADD_SHARD,
  );
});

test('a site that allows only one worker gets the same remedies', async () => {
  forbidWorkers();

  expect(await requestLoadRemedies(workspace.session, new AbortController().signal)).toMatchObject(
    ADD_SHARD,
  );
});

test('aborted tests give no result', async () => {
  const tests = new AbortController();
  provideBackgroundHost(() => {
    queueMicrotask(() => tests.abort());
    return new QuickHost();
  });

  expect(await requestLoadRemedies(workspace.session, tests.signal)).toBeNull();
});
