/**
 * Finds a page's commands: each line of a shell block, and each code span that begins with npm, npx
 * or node. A comment on the same page exempts the commands that contain its quoted text:
 *
 *   <!-- not run: `redis://10.0.0.11` needs another host -->
 */
import { marked } from 'marked';

/** A line, with its continuation lines or its here-document. */
const COMMAND = /^.*<<'(\w+)'\n[^]*?^\1$|^(?:.*\\\n)*.+/gm;
const MARK = /<!-- not run: `(.+?)` (?:needs a person|needs another host|runs the tests) -->/g;

/** @throws if a mark matches no command, or if an unmarked command could contact another host */
export function readCommands(markdown: string): readonly string[] {
  const all = listCommands(markdown);
  const marks = [...markdown.matchAll(MARK)].map(([, text = '']) => text);
  const unused = marks.find((mark) => !all.some((command) => command.includes(mark)));
  if (unused !== undefined) throw new Error(`no command contains the marked text: ${unused}`);
  const unmarked = all.filter((command) => !marks.some((mark) => command.includes(mark)));
  const remote = unmarked.find(namesHost);
  if (remote !== undefined) throw new Error(`this command needs a "not run" mark: ${remote}`);
  return unmarked;
}

function listCommands(markdown: string): readonly string[] {
  const commands: string[] = [];
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'codespan' && /^(npm|npx|node) /.test(token.text)) commands.push(token.text);
    if (token.type === 'code' && /^(sh|bash|shell)$/.test(token.lang))
      commands.push(...(String(token.text).match(COMMAND) ?? []));
  });
  return commands.map((command) => command.replace(/(^| +)# .*$/, '')).filter(Boolean);
}

/** The build only writes its `--url` into the pages. */
function namesHost(command: string): boolean {
  return /:\/\/|\w:\d|\d+(\.\d+){3}|--host|^helm /.test(command.replace(/--url \S+/, ''));
}
