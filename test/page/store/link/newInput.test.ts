import { expect, test } from 'vitest';
import type { ToPage } from '../../../../src/model/protocol/messages.ts';
import type { WorkerPort } from '../../../../src/page/store/link/WorkerLink.ts';
import { upcomingFault } from '../../../../src/page/views/headline/useHeadline.ts';
import { workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

test('a fault that the user injects during playback is never shown as a scheduled one', () => {
  const port: WorkerPort = { onmessage: null, onerror: null, postMessage() {} };
  void connectHost(workspace, port);
  const send = (name: string, payload: unknown) =>
    port.onmessage?.({ data: { kind: 'event', name, payload } } as MessageEvent<ToPage>);
  const playTo = (nowUs: number) =>
    send('transport.state', {
      ...workspace.session.state.transport,
      playing: true,
      nowUs,
      headUs: nowUs,
    });
  const inputs = [{ atUs: 5_050_000, input: { type: 'node.kill', node: 0 } }];

  playTo(5_000_000);
  playTo(5_050_000);
  send('branches', [{ id: 0, parent: -1, forkedAtUs: 0, inputs, headUs: 5_050_000 }]);

  expect(workspace.session.state.branches[0]?.inputs).toEqual(inputs);
  expect(upcomingFault(workspace.session.state)).toBeNull();
});
