/** Connects a command's input and output to files and here-documents. */
import type { HereDoc, Redirection } from 'unbash';
import type { Status, Streams, Words } from './Shell.ts';

export function withRedirects(
  words: Words,
  redirects: readonly Redirection[],
  outer: Streams,
  run: (streams: Streams) => Status,
): Status {
  const { shell } = words;
  const { files } = shell.machine;
  let streams = outer;
  for (const redirect of redirects) {
    const { descriptor, operator } = redirect;
    if (descriptor !== undefined && !('value' in descriptor && descriptor.value < 2)) continue;
    const target =
      redirect.type === 'HereDoc' ? bodyOf(words, redirect) : words.text(redirect.target);
    const path = shell.pathOf(target);
    if (redirect.type !== 'Redirect') {
      shell.machine.origins.note(target, shell.at);
      streams = { ...streams, input: { text: target.replace(/\n?$/, '\n') } };
    } else if (operator === '<') streams = { ...streams, input: { text: files.read(path) } };
    else if (operator === '>&' || path.startsWith('/dev/'))
      streams = { ...streams, write: () => {} };
    else if (operator.includes('>')) {
      const isKept = operator.endsWith('>>') && files.has(path) !== false;
      if (!files.write(path, isKept ? files.read(path) : '')) return 1;
      streams = { ...streams, write: (text) => void files.write(path, files.read(path) + text) };
    }
  }
  return run(streams);
}

function bodyOf(words: Words, { body, delimiter, operator }: HereDoc): string {
  const text = delimiter?.quoted ? body.text : words.text({ value: body.text, parts: body.parts });
  return operator === '<<-' ? text.replaceAll(/^\t+/gm, '') : text;
}
