import { expect, onTestFinished, test, vi } from 'vitest';
import type { ToHost } from '../../../../../src/model/protocol/messages.ts';
import type { TraceEvent } from '../../../../../src/model/protocol/Trace.ts';
import type { WorkerPort } from '../../../../../src/page/store/link/WorkerLink.ts';
import {
  firstFaultUs,
  resumeAfterSharing,
  shareFrom,
  pauseForSharing,
} from '../../../../../src/page/views/dialogs/share/shareFrom.ts';
import { replaceWorkspace, workspace } from '../../../../support/workspace.ts';
import { connectHost } from '../../../../../src/page/store/session/connectHost.ts';

const event = (kind: TraceEvent['kind'], atUs: number): TraceEvent => ({
  seq: atUs,
  atUs,
  node: 0,
  kind,
  cause: -1,
  facts: {},
});

test('a link opens a second before the first fault', () => {
  const events = [event('node.started', 0), event('fault.kill', 8_000_000)];

  expect(firstFaultUs(events, 9_000_000)).toBe(7_000_000);
  // At the displayed time the fault has not happened yet.
  expect(firstFaultUs(events, 7_500_000)).toBeNull();
  expect(firstFaultUs([event('fault.cut', 400_000)], 500_000)).toBe(0);
});

/** A host that is paused at a fixed time, which its links record. Every reply is delayed. */
class PausedHost implements WorkerPort {
  onmessage: WorkerPort['onmessage'] = null;
  onerror: WorkerPort['onerror'] = null;
  atUs = 9_000_000;
  readonly asked: string[] = [];

  postMessage(message: ToHost): void {
    if (!('id' in message)) return;
    this.asked.push(message.name);
    if (message.name === 'transport.seek') this.atUs = message.payload.atUs;
    const value = message.name === 'run.attach' ? { nowUs: this.atUs } : `at${this.atUs}`;
    const data = { kind: 'answer', id: message.id, answer: { ok: true, value } };
    setImmediate(() => this.onmessage?.({ data } as never));
  }
}

test('changing the start while a link is being built gives the link for the latest choice', async () => {
  vi.stubGlobal('location', { href: 'http://localhost/' });
  const host = new PausedHost();
  void connectHost(workspace, host);

  const nowUs = await pauseForSharing(workspace.session);
  const wanted = () => true;
  const made = await Promise.all([
    shareFrom(workspace.session, 'beginning', nowUs, null, wanted),
    shareFrom(workspace.session, 'beginning', nowUs, null, () => false),
    shareFrom(workspace.session, 'now', nowUs, null, wanted),
  ]);

  expect(made.map((shared) => shared && [shared.start, shared.link])).toEqual([
    ['beginning', 'http://localhost/#at0'],
    null,
    ['now', 'http://localhost/#at9000000'],
  ]);
  expect(host.atUs).toBe(9_000_000);
  resumeAfterSharing(workspace.session);
});

test('a run that was playing goes on when the last dialog closes, however quickly', async () => {
  const host = new PausedHost();
  void connectHost(workspace, host);
  const { transport } = workspace.session.state;
  const setPlaying = (playing: boolean) =>
    workspace.session.setState({ visitId: '7', transport: { ...transport, playing } });
  onTestFinished(replaceWorkspace);

  setPlaying(true);
  void pauseForSharing(workspace.session);
  resumeAfterSharing(workspace.session);
  setPlaying(false);
  await pauseForSharing(workspace.session);
  expect(host.asked).not.toContain('transport.play');
  resumeAfterSharing(workspace.session);
  // A share request that was cancelled waits for its turn in the queue and then does nothing.
  await shareFrom(workspace.session, 'now', 0, null, () => false);
  expect(host.asked.filter((name) => name === 'transport.play')).toHaveLength(1);
});
