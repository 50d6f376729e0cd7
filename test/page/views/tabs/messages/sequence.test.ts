import { expect, test } from 'vitest';
import { must } from '../../../../../src/model/base/assert.ts';
import type { T } from '../../../../../src/page/views/shared/language/useT.ts';
import { MESSAGE_GROUPS } from '../../../../../src/model/protocol/Capture.ts';
import { causesOf, eventName } from '../../../../../src/page/views/shared/messages/causes.ts';
import { foldTime } from '../../../../../src/page/views/tabs/messages/foldTime.ts';
import { mermaidOf } from '../../../../../src/page/views/tabs/messages/mermaid.ts';
import { listPeriods } from '../../../../../src/page/views/tabs/messages/periods.ts';
import { buildSequence } from '../../../../../src/page/views/tabs/messages/Sequence.ts';
import { capturedRun, S } from '../../../../support/capturedRun.ts';
import { workspace } from '../../../../support/workspace.ts';

const t = ((key: string) => key) as T;

test('the new master’s announcement is traced through both votes to the kill', () => {
  const { capture } = capturedRun({}, ['4 kill A'], [4, 10]);
  const pong = must(
    capture.messages.findLast(({ group, from }) => group === 'config' && from === 3),
    'A/1 won',
  );
  const { messages, events } = causesOf(capture, pong);
  expect(messages.map(({ type }) => type).slice(-4)).toEqual([
    'vote-request',
    'vote-request',
    'vote',
    'vote',
  ]);
  expect(messages).toContainEqual(expect.objectContaining({ group: 'fail', suspects: [0] }));
  expect(events[0]?.kind).toBe('fault.kill');
  for (const message of capture.messages)
    expect(
      causesOf(capture, message).messages.filter(({ endUs }) => endUs > message.sentUs),
    ).toEqual([]);
});

test('Sentinel’s promotion command is traced to its reports and votes', () => {
  const { capture } = capturedRun({ kind: 'sentinel' }, ['12 kill A'], [12, 22]);
  const { messages, events } = causesOf(
    capture,
    must(
      capture.messages.find(({ type }) => type === 'replicaof'),
      'a replica is promoted',
    ),
  );
  expect(new Set(messages.map(({ type }) => type))).toEqual(
    new Set(['down-query', 'down-reply', 'vote-request', 'vote']),
  );
  expect(events.map(eventName)).toEqual(
    expect.arrayContaining(['+sdown', '+odown', '+elected-leader']),
  );
});

test('the default period is the latest failover up to the playhead, or else the recent past', () => {
  const periodAt = (atS: number) =>
    listPeriods(capturedRun({}, ['4 kill A', '10 kill B'], [atS, atS]).summary).at(-1);
  expect(periodAt(3)).toMatchObject({ master: null, fromUs: 0, toUs: 3 * S });
  expect(periodAt(11)).toMatchObject({ master: 1, fromUs: 10 * S, toUs: 11 * S });
});

test('busy periods share one scale, and a quiet period is folded', () => {
  const { at, folds } = foldTime([0, 100, S, S + 200], {
    latencyUs: 100,
    latencyPxMin: 40,
    fitPx: 300,
    foldPx: 10,
    zoom: 1,
  });
  expect(at(S + 200) - at(S)).toBeCloseTo(2 * (at(100) - at(0)));
  expect(folds).toMatchObject([{ fromUs: 100, toUs: S }]);
});

test('a name cannot add markup or statements to the Mermaid text', () => {
  const { capture, summary } = capturedRun({}, ['4 kill A'], [4, 9]);
  const cards = summary.nodes.map((card) => ({ ...card, name: '<b>;\n%%{x}`#' }));
  const sequence = buildSequence(workspace.session, capture, cards, MESSAGE_GROUPS, t);
  const text = mermaidOf(sequence, t);
  expect(text.replaceAll(/#\d+;/g, '')).not.toMatch(/[<;%{`#]/);
  expect(text.trim().split('\n')).toHaveLength(
    1 + sequence.lanes.length + sequence.notes.length + capture.messages.length,
  );
});
