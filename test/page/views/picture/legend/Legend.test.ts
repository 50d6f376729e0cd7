import { createElement } from 'react';
import { beforeAll, expect, test } from 'vitest';
import { english } from '../../../../../src/page/views/picture/legend/english.ts';
import { LegendList } from '../../../../../src/page/views/picture/legend/Legend.tsx';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { renderView } from '../../../../support/renderView.ts';

beforeAll(startWords);

function listRows(): readonly string[] {
  return renderView(createElement(LegendList)).match(/<li>.*?<\/li>/gs) ?? [];
}

test('each explanation has one row', () => {
  const { title: _title, mesh: _mesh, ...explanations } = english;

  const texts = listRows().map((row) => /([^>]*)<\/li>$/.exec(row)?.[1]);

  expect(texts).toEqual(Object.values(explanations));
});

test.each([
  ['master', 'data-glyph="crown"'],
  ['stopped', 'data-glyph="stopped"'],
  ['sentinel', 'data-shape="round"'],
  ['keys', 'data-bar="hollow" d="M'],
  ['noMaster', 'data-state="noMaster"'],
  ['rejecting', 'data-no-entry'],
  ['map', 'data-stale="true">A<'],
  ['request', 'data-reply'],
  ['write', 'data-dot="replication"'],
  ['timer', 'data-ring="overdue"'],
  ['meter', 'data-meter="votes"'],
  ['lost', 'data-squares="lost"'],
] as const)("the sample of %s has the picture's own mark", (name, mark) => {
  expect(listRows().find((row) => row.includes(english[name]))).toContain(mark);
});
