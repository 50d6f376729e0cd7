import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ToHost } from '../../../../src/model/protocol/messages.ts';
import { togglePlaying } from '../../../../src/page/store/actions.ts';
import { settingsStore } from '../../../../src/page/store/settings.ts';
import { slowMotionStore, watchForFailovers } from '../../../../src/page/store/time/slowMotion.ts';
import { applyTrace } from '../../../../src/page/store/trace.ts';
import type { WorkerPort } from '../../../../src/page/store/link/WorkerLink.ts';
import { workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

const FAILOVER = [
  'node.pfail',
  'node.fail',
  'failover.started',
  'failover.voted',
  'failover.won',
].map((kind, at) => ({ kind, atUs: 8_000_000 + at * 250_000, facts: {} }));
const MOMENTS = [
  { kind: 'suspicion', atUs: 8_000_000 },
  { kind: 'fail', atUs: 8_250_000 },
  { kind: 'election', atUs: 8_500_000 },
  { kind: 'promotion', atUs: 9_000_000 },
];

let asked: string[];
let answerLookAhead: () => void;
let stop: (() => void) | undefined;

beforeEach(() => {
  asked = [];
  const port: WorkerPort = {
    onmessage: null,
    onerror: null,
    postMessage: (message: ToHost) => {
      asked.push(message.name);
      if (message.name !== 'run.ahead') return;
      const answer = {
        ok: true,
        value: { foundUs: [9_000_000], events: FAILOVER, moments: MOMENTS },
      };
      const data = { kind: 'answer', id: (message as { id: number }).id, answer };
      answerLookAhead = () => port.onmessage?.({ data } as never);
    },
  };
  void connectHost(workspace, port);
  const { transport } = workspace.session.state;
  workspace.session.setState({
    setup: { processes: [], workload: {}, network: { latencyUs: 250 } } as never,
    transport: { ...transport, playing: true, speed: 1, nowUs: 6_000_000, headUs: 6_000_000 },
  });
});
afterEach(() => {
  stop?.();
  slowMotionStore.set(workspace, slowMotionStore.of(workspace).getInitialState());
  settingsStore.setState(settingsStore.getInitialState());
  applyTrace(workspace.session, [], true, 0);
});

function breakAt(atUs: number): void {
  const fault = { seq: 7, atUs, node: 0, kind: 'fault.kill', cause: -1, facts: {} } as const;
  applyTrace(workspace.session, [fault], true, 0);
}

test('a failover is slowed down even if the fault preceded the listener', () => {
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);

  expect(asked).toEqual(['run.ahead']);
});

test('an old fault is ignored, but a later one is not', () => {
  breakAt(2_000_000);
  stop = watchForFailovers(workspace);
  expect(asked).toEqual([]);
  applyTrace(
    workspace.session,
    [{ seq: 8, atUs: 6_000_000, node: 1, kind: 'fault.kill', cause: -1, facts: {} }],
    false,
    0,
  );

  expect(asked).toEqual(['run.ahead']);
});

test.each([
  ['is played when the host has found a failover', () => {}, 'transport.glide'],
  [
    'does not undo a pause that the user made meanwhile',
    () => togglePlaying(workspace.session),
    'transport.pause',
  ],
])('slow motion %s', async (_, meanwhile, request) => {
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);
  meanwhile();
  answerLookAhead();
  await setImmediate();

  expect(asked).toEqual(['run.ahead', request]);
});

test.each([
  ['first', 12],
  ['always', 21],
] as const)('with the setting %s, a failover plays for %i s', async (slows, seconds) => {
  slowMotionStore.set(workspace, { slows });
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);
  answerLookAhead();
  await setImmediate();

  const { segments } = slowMotionStore.get(workspace);
  expect(segments.reduce((sum, one) => sum + one.seconds, 0)).toBeCloseTo(seconds);
});

test('slow motion ends if the run has passed the failover before it could begin', async () => {
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);
  answerLookAhead();
  await setImmediate();
  expect(slowMotionStore.get(workspace).segments).not.toEqual([]);
  workspace.session.setState({
    transport: { ...workspace.session.state.transport, nowUs: 10_000_000 },
  });

  expect(slowMotionStore.get(workspace).segments).toEqual([]);
});

test('a fault during a paused slow motion makes it plan again when the run resumes, but only once', async () => {
  const setPlaying = (playing: boolean) =>
    workspace.session.setState({ transport: { ...workspace.session.state.transport, playing } });
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);
  answerLookAhead();
  await setImmediate();
  setPlaying(false);
  asked = [];
  applyTrace(
    workspace.session,
    [{ seq: 8, atUs: 6_000_000, node: 1, kind: 'fault.kill', cause: -1, facts: {} }],
    false,
    0,
  );
  expect(asked).toEqual([]);

  setPlaying(true);
  answerLookAhead();
  await setImmediate();
  setPlaying(false);
  setPlaying(true);

  expect(asked).toEqual(['run.ahead', 'transport.glide']);
});

test('with reduced motion, the still frames are the moments', async () => {
  settingsStore.setState({ motion: 'reduced' });
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);
  answerLookAhead();
  await setImmediate();

  // The first moment is being shown, and the last frame is the end of the failover.
  expect(slowMotionStore.get(workspace).keyFrames).toEqual([
    8_250_000, 8_500_000, 9_000_000, 9_100_000,
  ]);
});

test('with reduced motion, a run that has already passed the failover is not rewound', async () => {
  settingsStore.setState({ motion: 'reduced' });
  breakAt(5_800_000);
  stop = watchForFailovers(workspace);
  workspace.session.setState({
    transport: { ...workspace.session.state.transport, nowUs: 9_050_000 },
  });
  answerLookAhead();
  await setImmediate();

  expect(asked).toEqual(['run.ahead']);
});
