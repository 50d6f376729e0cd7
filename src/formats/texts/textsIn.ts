/**
 * Texts as they arrive: quoted by a mail program, numbered by an editor, between fences of Markdown or Jira, escaped for
 * a web page, as one line with \n in it. What carried them is taken off; what they say, and its line numbers, stay.
 */
import { stripColours } from '../replay/stripColours.ts';
import { plainCharacters, unescapeHtml, unescapeLine } from './characters.ts';
import { InputText } from './InputText.ts';
import { takeOff } from './takeOff.ts';

/** Lines that programs print before the answer that they were asked for. */
const NOISE =
  /^(?:Default(?:ed|ing) container |Unable to use a TTY|Warning: Using a password with '-a'|If you don't see a command prompt)/;

/** In each block between fences stands a text of its own. */
export function textsIn(given: string): readonly InputText[] {
  const plain = unescapeHtml(stripColours(given.replace(/^\uFEFF/, '')));
  const lines = plainCharacters(unescapeLine(plain)).split(/\r\n|\n|\r/);
  const texts: InputText[] = [];
  let block: string[] = [];
  let from = 1;
  const end = (next: number): void => {
    if (block.some((line) => line.trim() !== '')) texts.push(new InputText(block, from));
    block = [];
    from = next;
  };
  for (const [index, line] of takeOff(lines.map((one) => (NOISE.test(one) ? '' : one))).entries()) {
    const fence = readFence(line.trim());
    if (fence === null) block.push(line);
    else if (fence.isEnd) {
      block.push(fence.text);
      end(index + 2);
    } else {
      end(fence.text === '' ? index + 2 : index + 1);
      if (fence.text !== '') block.push(fence.text);
    }
  }
  end(0);
  return texts;
}

/** Alone in its line, perhaps with a language; Slack lets the text begin and end beside it. */
function readFence(line: string): { readonly isEnd: boolean; readonly text: string } | null {
  if (/^(?:`{3,}|~{3,})[\w.+-]*$|^\{(?:noformat|code|quote)[^}]*\}$/i.test(line))
    return { isEnd: false, text: '' };
  if (line.startsWith('```')) return { isEnd: false, text: line.replace(/^`+/, '') };
  return line.endsWith('```') ? { isEnd: true, text: line.slice(0, -3) } : null;
}
