/** Connects a command's input and output to files and here-documents. */
import type { HereDoc, Redirect, Redirection } from 'unbash';
import { folderOf } from '../../shell/paths.ts';
import type { Shell, ExitStatus, Streams, Words } from '../../shell/interpreter/Shell.ts';

type Write = Streams['write'];

const DISCARD: Write = () => {};

export function withRedirects(
  words: Words,
  redirects: readonly Redirection[],
  outer: Streams,
  run: (streams: Streams) => ExitStatus,
): ExitStatus {
  let streams: Streams | null = outer;
  for (const redirect of redirects) streams &&= redirected(words, redirect, streams);
  return streams === null ? 1 : run(streams);
}

/** Returns null if the file cannot be opened. */
function redirected(words: Words, redirect: Redirection, streams: Streams): Streams | null {
  const { shell } = words;
  const { descriptor, operator } = redirect;
  const isInput = operator.startsWith('<');
  const number = descriptor ? ('value' in descriptor ? descriptor.value : 3) : Number(!isInput);
  if (isInput) {
    const { assignments } = shell;
    const text = inputOf(words, redirect);
    // Whether such an assignment lasts depends on whether the command is built into the shell.
    if (shell.assignments > assignments) shell.report('unsupported', operator);
    return text === null ? null : number === 0 ? { ...streams, input: { text } } : streams;
  }
  if (redirect.type !== 'Redirect') return streams;
  const target = words.text(redirect.target);
  const write = outputOf(shell, redirect, target, streams);
  if (write === null) return null;
  if (operator.startsWith('&') || (operator === '>&' && !/^(?:\d+|-)$/.test(target)))
    return { ...streams, write, writeError: write };
  if (number === 1) return { ...streams, write };
  if (number === 2) return { ...streams, writeError: write };
  // Further descriptors are not followed, so anything may be written to this one.
  write(`${shell.unknown('a redirection', target)}\n`);
  return streams;
}

function inputOf(words: Words, redirect: Redirection): string | null {
  const { shell } = words;
  const { files, origins, steps } = shell.machine;
  const text = redirect.type === 'HereDoc' ? bodyOf(words, redirect) : words.text(redirect.target);
  if (redirect.type !== 'Redirect') {
    steps.spend(text.length / 4);
    origins.note(text, shell.at);
    return redirect.type === 'HereString' ? `${text}\n` : text;
  }
  if (redirect.operator !== '<') return `${shell.unknown('a redirection', text)}\n`;
  const path = shell.pathOf(text);
  const content = files.read(path);
  // The command does not run if the file is missing, which the files often cannot decide.
  if (files.isAbsent(path) && !text.startsWith('/')) shell.report('missing', text);
  return content;
}

function outputOf(
  shell: Shell,
  { operator }: Redirect,
  target: string,
  { write, writeError = DISCARD }: Streams,
): Write | null {
  const { files } = shell.machine;
  if (operator === '>&' && /^(?:\d+|-)$/.test(target))
    return target === '1' ? write : target === '2' ? writeError : DISCARD;
  if (target === '/dev/stdout') return write;
  if (/^\/(?:dev|proc)\//.test(target)) return target === '/dev/stderr' ? writeError : DISCARD;
  const path = shell.pathOf(target);
  if (target === '' || files.isMadeFolder(path)) return null;
  checkFolder(shell, target);
  const isKept = operator.endsWith('>>') && files.has(path) !== false;
  if (isKept) files.noteRead(path);
  if (!files.write(path, isKept ? (files.find(path) ?? files.read(path)) : '')) return null;
  let { writes } = files;
  let content = files.find(path);
  return (text) => {
    // Without `>>`, the output overwrites what another command has written to the file meanwhile.
    const isMixed =
      !operator.endsWith('>>') && files.writes > writes && files.find(path) !== content;
    files.append(path, isMixed ? `${shell.unknown('a redirection', target)}\n` : text);
    [writes, content] = [files.writes, files.find(path)];
  };
}

/** An absolute path's folder is assumed to exist in the image. A script must create that of a relative path. */
export function checkFolder(shell: Shell, target: string): void {
  const folder = folderOf(target);
  if (
    !target.startsWith('/') &&
    folder !== '' &&
    shell.machine.files.isAbsent(shell.pathOf(folder))
  )
    shell.report('unsupported', target);
}

function bodyOf(words: Words, { body, delimiter, operator }: HereDoc): string {
  const withoutTabs = (text: string, isStart: boolean): string =>
    operator === '<<-' ? text.replaceAll(isStart ? /(?<=^|\n)\t+/g : /(?<=\n)\t+/g, '') : text;
  if (delimiter?.quoted) return words.text({ value: withoutTabs(body.text, true) });
  const texts = (body.parts ?? [{ ...body, type: 'Literal', value: '' } as const]).map((part, at) =>
    part.type === 'Literal'
      ? withoutTabs(part.text.replaceAll(/\\(?:([$`\\])|\n)/g, '$1'), at === 0)
      : words.text({ value: '', parts: [part] }, true),
  );
  return texts.join('');
}
