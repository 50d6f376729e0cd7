import { expect, test } from 'vitest';
import { readCommands } from './readCommands.ts';

const REMOTE = '`npx slotscope check redis://127.0.0.2:7000`';
const MARK = '<!-- not run: `redis://` needs another host -->';

test('spans, lines, continued lines and here-documents are commands', () => {
  const lines = ["cat > a <<'END'\n{\n}\nEND", 'ls \\\n  -l', 'pwd'];
  const page = ['`npm start` serves `dist`.', '```sh', '# First', ...lines, 'id  # why', '```'];

  expect(readCommands(page.join('\n'))).toEqual(['npm start', ...lines, 'id']);
});

test('a command with an address needs a mark, and a mark needs a command', () => {
  expect(readCommands(`${REMOTE}\n\n${MARK}`)).toEqual([]);
  expect(() => readCommands(REMOTE)).toThrow('needs a "not run" mark');
  expect(() => readCommands(MARK)).toThrow('no command contains');
});
