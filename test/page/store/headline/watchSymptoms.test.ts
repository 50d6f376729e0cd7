import { afterEach, beforeEach, expect, test } from 'vitest';
import { situationKeyOf } from '../../../../src/analysis/runs/headline/predictions.ts';
import type { Diagnosis, RemedyResult } from '../../../../src/model/protocol/Diagnosis.ts';
import type { ToHost, ToPage } from '../../../../src/model/protocol/messages.ts';
import type { TimedInput } from '../../../../src/model/protocol/WorldInput.ts';
import { provideBackgroundHost } from '../../../../src/page/store/link/backgroundHost.ts';
import type { WorkerPort } from '../../../../src/page/store/link/WorkerLink.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { factsOfNow } from '../../../../src/page/store/nodeFacts.ts';
import { watchSymptoms } from '../../../../src/page/store/headline/watchSymptoms.ts';
import { emptySummary } from '../../../support/emptySummary.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

let asked: number[];
let port: WorkerPort;
let stop: () => void;

const SUFFERING = { ...emptySummary.clients, okPerSecond: 100, errorsPerSecond: 50 };
const KILLED: TimedInput = { atUs: 10_000_000, input: { type: 'node.kill', node: 0 } };

beforeEach(() => {
  replaceWorkspace();
  asked = [];
  port = {
    onmessage: null,
    onerror: null,
    postMessage(message: ToHost) {
      if (message.name === 'run.diagnose') asked.push(message.payload?.atUs ?? -1);
    },
  };
  provideBackgroundHost(() => port);
  stop = watchSymptoms(workspace.session);
});
afterEach(() => {
  stop();
  // Fail the worker, so that the next test starts with a new one.
  port.onerror?.({ message: 'gone' } as ErrorEvent);
});

function open(inputs: readonly TimedInput[], isLive = false): void {
  const branch = { id: 0, parent: -1, forkedAtUs: 0, inputs, headUs: 0 };
  workspace.session.setState({
    setup: { processes: [], workload: {} } as never,
    branches: [branch],
    isLive,
  });
}

function passTo(second: number, clients = SUFFERING): void {
  const { transport } = workspace.session.state;
  workspace.session.setState({
    summary: { ...emptySummary, clients },
    transport: { ...transport, playing: true, nowUs: second * 1_000_000 },
  });
}

function pause(): void {
  workspace.session.setState({
    transport: { ...workspace.session.state.transport, playing: false },
  });
}

function publish(known: Partial<Diagnosis>): void {
  const payload = {
    atUs: 0,
    situationKey: situationKeyOf({ summary: emptySummary, nodes: factsOfNow(workspace.session) }),
    symptom: null,
    trials: [],
    repairs: [],
    isComplete: false,
    ...known,
  } as Diagnosis;
  port.onmessage?.({
    data: { kind: 'event', name: 'diagnosis', payload },
  } as MessageEvent<ToPage>);
}

test('client impact is diagnosed once an input has taken effect, and again later', () => {
  open([KILLED]);
  passTo(11);
  expect(asked).toEqual([]);
  passTo(12);
  passTo(12.5);
  expect(asked).toEqual([]);
  passTo(13);
  passTo(15);
  expect(asked).toEqual([13_000_000]);
  publish({ isComplete: true, repairs: [{} as RemedyResult] });
  passTo(23);
  expect(asked).toEqual([13_000_000, 23_000_000]);
});

test('a running diagnosis is not cancelled by fast playback, and is repeated when it has finished', () => {
  open([KILLED]);
  for (const second of [12, 13, 30, 60]) passTo(second);
  expect(asked).toEqual([13_000_000]);

  publish({ isComplete: true, repairs: [{} as RemedyResult] });
  expect(asked).toEqual([13_000_000, 60_000_000]);
});

test('pausing the run repeats the diagnosis once, so that its figures are exact', () => {
  open([KILLED]);
  for (const second of [12, 13, 15]) passTo(second);
  pause();
  publish({ isComplete: true, situationKey: 'another', repairs: [{} as RemedyResult] });

  expect(asked).toEqual([13_000_000, 15_000_000]);
});

test("no diagnosis runs while healthy, in a lesson, in a live world's past or before a script ends", () => {
  open([KILLED]);
  passTo(13, { ...SUFFERING, errorsPerSecond: 1 });
  lessonStore.set(workspace, { isComing: true });
  passTo(14);
  lessonStore.set(workspace, { isComing: false });
  open([KILLED], true);
  passTo(14.5);
  pause();
  open([KILLED, { ...KILLED, atUs: 60_000_000 }]);
  passTo(16);
  expect(asked).toEqual([]);
});

test('a brief gap in replies is not a symptom', () => {
  open([KILLED]);
  passTo(12);
  passTo(12.2, { ...SUFFERING, errorsPerSecond: 0 });
  passTo(13);
  passTo(13.5);
  expect(asked).toEqual([]);
});

test('a diagnosis holds until the next input, and stays visible until the next one is complete', () => {
  open([KILLED]);
  passTo(12);
  passTo(13);
  publish({ toTry: 3 });
  expect(workspace.session.state.diagnosis?.toTry).toBe(3);
  publish({ toTry: 3, isComplete: true });
  passTo(23);
  publish({ toTry: 5 });
  expect(workspace.session.state.diagnosis).toMatchObject({ toTry: 3, isComplete: true });
  publish({ toTry: 5, isComplete: true });
  expect(workspace.session.state.diagnosis?.toTry).toBe(5);

  open([KILLED, { ...KILLED, atUs: 23_000_000 }]);
  passTo(23.5);
  expect(workspace.session.state.diagnosis).toBeNull();
  // A reply to the previous request arrives too late.
  publish({ toTry: 7, isComplete: true });
  expect(workspace.session.state.diagnosis).toBeNull();
});

test('a diagnosis is hidden before the time that it describes', () => {
  open([KILLED]);
  passTo(19);
  passTo(20);
  publish({ isComplete: true });
  expect(workspace.session.state.diagnosis).not.toBeNull();
  passTo(12);
  expect(workspace.session.state.diagnosis).toBeNull();
});

test('each partial result of the first search is shown as it arrives', () => {
  open([KILLED]);
  passTo(12);
  passTo(13);
  publish({ toTry: 0 });
  publish({ toTry: 3 });
  expect(workspace.session.state.diagnosis).toMatchObject({ toTry: 3, isComplete: false });
});

/** Changes the state of the run, by losing another write. */
function changeAt(second: number): void {
  const ledger = { ...emptySummary.ledger, lost: second };
  workspace.session.setState({
    summary: { ...emptySummary, clients: SUFFERING, ledger },
    transport: { ...workspace.session.state.transport, nowUs: second * 1_000_000 },
  });
}

test('a change of state repeats the diagnosis, and keeps the root cause meanwhile', () => {
  const symptom = { kind: 'restless', amount: 3, answer: '', node: -1 } as const;
  open([KILLED]);
  passTo(12);
  passTo(13);
  publish({ symptom, isComplete: true });
  changeAt(14);

  expect(workspace.session.state.diagnosis?.symptom).toEqual(symptom);
  expect(asked).toEqual([13_000_000, 14_000_000]);
});

test('a diagnosis may finish although the state keeps changing', () => {
  open([KILLED]);
  passTo(12);
  passTo(13);
  for (const second of [14, 15, 16, 17, 18]) changeAt(second);

  expect(asked).toEqual([13_000_000, 14_000_000, 15_000_000]);
});

test('a new cause in a live simulation is diagnosed at once, and a recurring one is not', () => {
  const passWith = (second: number, ...ids: string[]): void => {
    const { transport } = workspace.session.state;
    workspace.session.setState({
      summary: { ...emptySummary, clients: SUFFERING, causes: ids.map((id) => ({ id })) as never },
      transport: { ...transport, playing: true, nowUs: second * 1_000_000 },
    });
  };
  const requestsAt: number[] = [];
  void connectHost(workspace, {
    onmessage: null,
    onerror: null,
    postMessage({ name }: ToHost) {
      if (name === 'run.diagnose')
        requestsAt.push(workspace.session.state.transport.nowUs / 1_000_000);
    },
  });
  open([], true);
  passWith(12, 'notFollowing');
  passWith(13, 'notFollowing');
  passWith(14, 'tooFewReplicas');
  passWith(15, 'notFollowing');
  passWith(16, 'tooFewReplicas');

  expect(requestsAt).toEqual([13, 14]);
});

test('the diagnosis waits for the end of slow motion', () => {
  open([KILLED]);
  workspace.session.setState({ transport: { ...workspace.session.state.transport, legsLeft: 2 } });
  passTo(12);
  passTo(14);
  expect(asked).toEqual([]);

  workspace.session.setState({ transport: { ...workspace.session.state.transport, legsLeft: 0 } });
  passTo(15);
  expect(asked).toEqual([15_000_000]);
});
