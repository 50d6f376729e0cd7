import { expect, test } from 'vitest';
import { listLibrary } from '../../../../src/page/app/keyboard/listLibrary.ts';
import { english } from '../../../../src/page/app/strings/words.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { workspace } from '../../../support/workspace.ts';

addStrings('en', english);

const NAMES = ['Run 12', 'Run 13', 'Failover test'];

test.each([
  ['run 99', []],
  ['failover 99', []],
  ['run 13', ['Run 13']],
  ['run', NAMES],
])('the search for "%s" finds the saved runs %j', (query, expected) => {
  const saved = NAMES.map((name) => ({
    key: name,
    name,
    scenario: 'custom',
    atUs: 0,
    keptAtMs: 0,
    miniature: null,
  }));

  const rows = listLibrary(workspace, translatorFor('en'), 'en', saved).findRelated(query);

  expect(NAMES.filter((name) => rows.some((row) => row.name.endsWith(name)))).toEqual(expected);
});
