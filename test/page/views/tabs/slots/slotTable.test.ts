import { afterEach, describe, expect, test } from 'vitest';
import { SLOT_COUNT } from '../../../../../src/model/base/slotCount.ts';
import {
  FrameHeader,
  frameByteLength,
  frameViews,
} from '../../../../../src/model/protocol/Frame.ts';
import {
  forgetTables,
  pinTable,
  sampleSlots,
  slotTableStore,
  unpinTable,
} from '../../../../../src/page/views/tabs/slots/slotTable.ts';
import { workspace } from '../../../../support/workspace.ts';

let timeMs = 0;

function show(owner: (slot: number) => number, seenBy = -1): void {
  const shape = { nodeCount: 2, packetCount: 0, flowCount: 0, hasBeliefs: false, hasSlots: true };
  const frame = frameViews(new ArrayBuffer(frameByteLength(shape)), shape);
  frame.header[FrameHeader.slotsSeenBy] = seenBy;
  frame.slots.set(Array.from({ length: SLOT_COUNT }, (_, slot) => owner(slot)));
  sampleSlots(workspace.session, frame, (timeMs += 1_000));
}

afterEach(() => forgetTables(workspace.session));

describe('the slot table of the panel', () => {
  test('changes only when the owners do', () => {
    show((slot) => (slot < 100 ? 0 : 1));
    const first = slotTableStore.get(workspace.session);
    show((slot) => (slot < 100 ? 0 : 1));

    expect(slotTableStore.get(workspace.session)).toBe(first);
    expect(first.now?.byOwner.map((one) => one.count)).toEqual([100, SLOT_COUNT - 100]);
  });

  test('lights what differs from the view it is compared with', () => {
    show((slot) => (slot < 100 ? 0 : 1));
    pinTable(workspace.session, 5_000);
    show((slot) => (slot < 90 ? 0 : 1), 1);

    expect(slotTableStore.get(workspace.session).differences).toEqual([
      { from: 90, to: 99, owner: 1 },
    ]);
    expect(slotTableStore.get(workspace.session).pinned?.atUs).toBe(5_000);
    unpinTable(workspace.session);
    expect(slotTableStore.get(workspace.session).differences).toEqual([]);
  });
});
