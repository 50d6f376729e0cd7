import { beforeEach, expect, test, vi } from 'vitest';
import type { ToHost, ToPage } from '../../../../src/model/protocol/messages.ts';
import type { WorkerPort } from '../../../../src/page/store/link/WorkerLink.ts';
import { applyRemedy } from '../../../../src/page/store/headline/applyRemedy.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

const RESUME = { type: 'node.resume', node: 0 } as const;
const HEAL = { type: 'link.heal', fault: 'all' } as const;
const REMEDY = { inputs: [RESUME], secondStep: { afterUs: 3_000_000, inputs: [HEAL] } };

let given: unknown[];

function moveTo(second: number): void {
  const { transport } = workspace.session.state;
  workspace.session.setState({ transport: { ...transport, nowUs: second * 1_000_000 } });
}

/** Starts the remedy, and resolves once it is waiting for its second step. */
async function begin(): Promise<{ readonly done: Promise<void> }> {
  const subscribe = vi.spyOn(workspace.session, 'subscribe');
  const done = applyRemedy(workspace.session, REMEDY);
  await vi.waitUntil(() => subscribe.mock.calls.length > 0, { interval: 1, timeout: 30_000 });
  subscribe.mockRestore();
  return { done };
}

beforeEach(() => {
  replaceWorkspace();
  given = [];
  const port: WorkerPort = {
    onmessage: null,
    onerror: null,
    postMessage(message: ToHost) {
      if (message.name !== 'input.give') return;
      const { id, payload } = message;
      given.push(payload);
      const data = {
        kind: 'answer',
        id,
        answer: { ok: true, value: { branched: false, branch: 0 } },
      };
      queueMicrotask(() => port.onmessage?.({ data } as MessageEvent<ToPage>));
    },
  };
  void connectHost(workspace, port);
  moveTo(10);
});

test('the second step follows after the tested wait, in simulated time', async () => {
  const { done } = await begin();
  moveTo(12.9);
  await Promise.resolve();
  expect(given).toEqual([RESUME]);
  moveTo(13);
  await done;
  expect(given).toEqual([RESUME, HEAL]);
});

test('rewinding the run cancels the second step', async () => {
  const { done } = await begin();
  moveTo(5);
  moveTo(20);
  await done;
  expect(given).toEqual([RESUME]);
});
