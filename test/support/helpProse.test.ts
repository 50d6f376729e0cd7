import { expect, test } from 'vitest';
import { withoutHelpProse } from './helpProse.ts';

const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;
const array = (...items: string[]): string => `*${items.length}\r\n${items.join('')}`;
const help = (...lines: string[]): string =>
  array(...['X <subcommand> [<arg>]. Subcommands are:', ...lines].map((line) => `+${line}\r\n`));

function docs(prose: string, version = '6.2.0', header = '*10'): string {
  const texts = ['summary', prose, 'since', '1.0.0', 'complexity', prose, 'replaced_by', prose];
  const history = array(array(bulk(version), bulk(prose)));
  return `${header}\r\n${[...texts, 'history'].map(bulk).join('')}${history}`;
}

test.each([
  [help('GET <key>', '    One.'), help('GET <key>', '    Two', '    lines.')],
  [array(':1\r\n', help('GET', '    One.')), array(':1\r\n', help('GET', '    Other.'))],
  [array(bulk('get'), docs('One')), array(bulk('get'), docs('Another'))],
  [docs('One', '6.2.0', '%5'), docs('Another', '6.2.0', '%5')],
])('replies that differ only in descriptions become equal: %#', (one, other) => {
  expect(withoutHelpProse(one)).toBe(withoutHelpProse(other));
  expect(withoutHelpProse(withoutHelpProse(one))).toBe(withoutHelpProse(one));
});

test.each([
  ['syntax', help('GET <key>', '    One.'), help('GET', '    One.')],
  ['order', help('A', 'B'), help('B', 'A')],
  ['an option', help('A', '    * USER <name>'), help('A', '    * ADDR <name>')],
  ['continued syntax', help('A', '     [B]'), help('A', '     [C]')],
  ['a missing description', help('A', '    One.'), help('A')],
  ['the type of a line', help('A', '    x'), help('A', '    x').replace('+    x', '$5\r\n    x')],
  ['a neighbouring reply', array(help('A'), ':1\r\n'), array(help('A'), ':2\r\n')],
  ['a version', docs('One'), docs('One', '7.0.0')],
  ['an empty description', docs('One'), docs('')],
  ['the type of a map', docs('One'), docs('One', '6.2.0', '%5')],
  ['ordinary data', array(bulk('summary'), bulk('a')), array(bulk('summary'), bulk('b'))],
])('a difference in %s remains', (_what, one, other) => {
  expect(withoutHelpProse(one)).not.toBe(withoutHelpProse(other));
});
