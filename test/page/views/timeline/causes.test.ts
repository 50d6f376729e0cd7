import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import {
  clearSelection,
  selectEvent,
  selectionStore,
} from '../../../../src/page/store/selection.ts';
import { applyTrace } from '../../../../src/page/store/trace.ts';
import {
  cameraStore,
  chooseRange,
  currentView,
  reveal,
} from '../../../../src/page/views/timeline/camera.ts';
import { stepEvent, toCause, toEffect } from '../../../../src/page/views/timeline/followCauses.ts';
import { originMoment } from '../../../../src/page/views/timeline/origin.ts';
import { onTimelineKey } from '../../../../src/page/views/timeline/timelineKeys.ts';
import { FollowedModel } from '../../../../src/page/views/shared/runData/FollowedModel.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { fakeRun, KILLED_AT_US, NODES, recordedFailover } from '../../../support/traceFixtures.ts';
import { workspace } from '../../../support/workspace.ts';

const events = recordedFailover();
const seqOf = (kind: string): number => events.find((event) => event.kind === kind)?.seq ?? -1;
const chosenKind = (): string | undefined => {
  const { event } = selectionStore.get(workspace.session);
  return event === null ? undefined : events[event]?.kind;
};

beforeEach(() => {
  const summary = { ...fakeRun(3, 1), nowUs: 0 } as never;
  const transport = { ...workspace.session.state.transport, nowUs: 20e6, headUs: 20e6 };
  workspace.session.setState({ summary, transport });
  applyTrace(workspace.session, events, true, 0);
  clearSelection(workspace.session);
  chooseRange(workspace.session, 'live');
});

afterEach(() => {
  applyTrace(workspace.session, [], true, 0);
  workspace.session.setState({ summary: null });
  clearSelection(workspace.session);
});

describe('following causes', () => {
  test('goes back to the kill and forward to the victory', () => {
    selectEvent(workspace.session, seqOf('failover.started'));
    toCause(workspace.session);
    expect(chosenKind()).toBe('failover.scheduled');
    toEffect(workspace.session);
    toEffect(workspace.session);
    expect(chosenKind()).toBe('failover.voted');
    for (let step = 0; step < 12; step++) toCause(workspace.session);
    expect(chosenKind()).toBe('fault.kill');
  });

  test('passes through an event that a large run has folded into another', () => {
    const scheduled = seqOf('failover.scheduled');
    const isFolded = ({ seq }: { seq: number }): boolean => seq === events[scheduled]?.cause;
    applyTrace(
      workspace.session,
      events.filter((event) => !isFolded(event)),
      true,
      0,
      events.filter(isFolded),
    );
    selectEvent(workspace.session, scheduled);

    expect(originMoment(workspace.session)).toBe(KILLED_AT_US);
    toCause(workspace.session);
    expect(chosenKind()).toBe('node.fail');
    toEffect(workspace.session);
    expect(chosenKind()).toBe('failover.scheduled');
  });

  test('starts at the last event of note before the cursor', () => {
    toCause(workspace.session);

    expect(chosenKind()).toBe('fault.restart');
  });

  test('steps through time by notable events', () => {
    selectEvent(workspace.session, seqOf('fault.kill'));
    stepEvent(workspace.session, 1);

    expect(chosenKind()).toBe('node.exited');
  });

  test('brings the chosen event into view and stops following', () => {
    cameraStore.set(workspace.session, {
      zoom: { view: { fromUs: 15e6, toUs: 20e6 }, isFollowing: false },
    });

    reveal(workspace.session, KILLED_AT_US, KILLED_AT_US + 2_334_000);
    const { fromUs, toUs } = currentView(workspace.session);

    expect(fromUs).toBeLessThan(KILLED_AT_US + 2_334_000);
    expect(toUs).toBeGreaterThan(KILLED_AT_US + 2_334_000);
  });
});

describe('times', () => {
  test('count from the fault that an event goes back to', () => {
    selectEvent(workspace.session, seqOf('failover.won'));

    expect(originMoment(workspace.session)).toBe(KILLED_AT_US);
  });

  test('count from the suspect’s fault when a suspicion has no cause but silence', () => {
    const orphans = events.map((event) =>
      event.kind === 'node.pfail' ? { ...event, cause: -1 } : event,
    );
    applyTrace(workspace.session, orphans, true, 0);
    selectEvent(workspace.session, seqOf('node.pfail'));

    expect(originMoment(workspace.session)).toBe(KILLED_AT_US);
  });

  test('are the virtual clock while nothing is chosen', () => {
    expect(originMoment(workspace.session)).toBeNull();
  });
});

describe('keys', () => {
  test('zoom, pan and follow', () => {
    const before = currentView(workspace.session);
    expect(onTimelineKey(workspace.session, { key: 'w', shiftKey: false })).toBe(true);
    const closer = currentView(workspace.session);
    onTimelineKey(workspace.session, { key: 'a', shiftKey: false });

    expect(closer.toUs - closer.fromUs).toBeLessThan(before.toUs - before.fromUs);
    expect(cameraStore.get(workspace.session).zoom?.isFollowing).toBe(false);
    onTimelineKey(workspace.session, { key: 'F', shiftKey: true });
    expect(currentView(workspace.session)).toEqual(before);
  });

  test('ignore keys that they do not handle', () => {
    expect(onTimelineKey(workspace.session, { key: 'k', shiftKey: false })).toBe(false);
  });
});

describe('the model of the page', () => {
  const followed = new FollowedModel(workspace.session);
  const traceModel = () => followed.read(null);

  test('is updated incrementally and rebuilt after a reset', () => {
    const first = traceModel();
    const last = events.at(-1);
    const next = {
      ...events[0],
      seq: events.length,
      atUs: 18e6,
      kind: 'fault.kill',
      node: NODES.A,
    };
    applyTrace(workspace.session, [next as never], false, 0);

    expect(traceModel()).toBe(first);
    expect(first?.eventCount).toBe(events.length + 1);
    applyTrace(workspace.session, last === undefined ? [] : [last], true, 0);
    expect(traceModel()).not.toBe(first);
    expect(traceModel()?.eventCount).toBe(1);
  });

  test('draws nodes that joined from then on', () => {
    const { summary, setup, branches } = workspace.session.state;
    const join = { atUs: 7e6, input: { type: 'process.add', process: { name: 'A/9' } } };
    const first = summary?.nodes.length ?? 0;
    const newcomer = { ...summary?.nodes[0], index: first, name: 'A/9' };
    workspace.session.setState({
      setup: DEFAULT_RUN,
      summary: { ...summary, nodes: [...(summary?.nodes ?? []), newcomer] } as never,
      branches: [{ id: 0, inputs: [join] }] as never,
    });
    onTestFinished(() => workspace.session.setState({ summary, setup, branches }));

    const lanes = traceModel()?.lanes ?? [];
    expect(lanes.find(({ node }) => node === first)?.role.starts[0]).toBe(7e6);
    expect(lanes.find(({ node }) => node === 0)?.role.starts[0]).toBe(0);
  });
});
