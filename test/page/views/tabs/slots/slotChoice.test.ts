import { afterEach, expect, test } from 'vitest';
import {
  beginSpan,
  chooseRest,
  extendSpan,
  forgetChoice,
  slotChoiceStore,
  takeEnd,
} from '../../../../../src/page/views/tabs/slots/slotChoice.ts';
import { workspace } from '../../../../support/workspace.ts';

const spans = () => slotChoiceStore.get(workspace.session).spans;

afterEach(() => forgetChoice(workspace.session));

test('a span grows to either side of where it began', () => {
  beginSpan(workspace.session, 10);
  extendSpan(workspace.session, 20, 20);
  expect(spans()).toEqual([{ from: 10, to: 20 }]);
  extendSpan(workspace.session, 5, 5);
  expect(spans()).toEqual([{ from: 5, to: 10 }]);
  beginSpan(workspace.session, 3);
  expect(spans()).toEqual([{ from: 3, to: 3 }]);
});

test('another span can be added, and either end can be dragged again', () => {
  beginSpan(workspace.session, 10);
  extendSpan(workspace.session, 20, 20);
  beginSpan(workspace.session, 100, true);
  extendSpan(workspace.session, 90, 90);
  takeEnd(workspace.session, 20);
  extendSpan(workspace.session, 50, 50);
  expect(spans()).toEqual([
    { from: 10, to: 50 },
    { from: 90, to: 100 },
  ]);
  takeEnd(workspace.session, 90);
  extendSpan(workspace.session, 40, 40);
  expect(spans()).toEqual([{ from: 10, to: 100 }]);
});

test('keys with Shift begin where the cursor stands', () => {
  extendSpan(workspace.session, 131, 3);

  expect(spans()).toEqual([{ from: 3, to: 131 }]);
});

test("a job's remaining slots are selected with their target", () => {
  chooseRest(workspace.session, [
    { first: 7, last: 9, source: 0, target: 2 },
    { first: 10, last: 12, source: 1, target: 2 },
  ]);

  expect(slotChoiceStore.get(workspace.session)).toMatchObject({
    spans: [{ from: 7, to: 12 }],
    target: 2,
  });
});
