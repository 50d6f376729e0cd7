/** `echo` and `printf`. An escape or a conversion that is not supported prints an unknown. */
import type { ExitStatus } from '../../shell/interpreter/Shell.ts';
import { unknownResult, unsupported } from './results.ts';
import type { Call, TwinShell } from './TwinShell.ts';

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\' };

export function print({ shell, write }: Call, text: string): ExitStatus {
  shell.machine.steps.spend(text.length / 8);
  if (text.includes(' ')) shell.machine.origins.note(text, shell.at);
  write(text);
  return 0;
}

function unescaped(shell: TwinShell, text: string): string {
  return text.replaceAll(
    /\\[\\a-cefnrtvxuEU0-7]/g,
    (escape) => ESCAPES[escape.charAt(1)] ?? shell.unknown(escape),
  );
}

/** Scripts for Debian images rely on dash's echo, which expands `\n` without `-e`. */
export function echo(call: Call): ExitStatus {
  const { shell, args } = call;
  const count = [...args, ''].findIndex((arg) => !/^-[neE]+$/.test(arg));
  const flags = args.slice(0, count).join('');
  const text = args.slice(count).join(' ');
  const expands = /e[^Ee]*$/.test(flags) || (!shell.isBash && shell.machine.hasDash);
  return print(call, (expands ? unescaped(shell, text) : text) + (flags.includes('n') ? '' : '\n'));
}

export function printf(call: Call): ExitStatus {
  const { shell, args } = call;
  if (args[0] === '-v') return unsupported(call);
  const [format, ...values] = args.slice(Number(args[0] === '--'));
  if (format === undefined || (/^-./.test(format) && args[0] !== '--')) return unknownResult(call);
  const parts = format.split(/(%[^a-zA-Z%]{0,20}.?)/s);
  let text = '';
  let used = 0;
  let isKnown = true;
  do
    for (const [at, part] of parts.entries()) {
      const piece =
        at % 2 === 0
          ? unescaped(
              shell,
              part.replaceAll(/\\(["'?])|\\\\/g, (all, sign?: string) => sign ?? all),
            )
          : converted(shell, part, part === '%%' ? '%' : (values[used++] ?? ''));
      isKnown &&= piece !== null;
      text += shell.machine.steps.text(piece ?? '');
    }
  while (used > 0 && used < values.length);
  return isKnown ? print(call, text) : unknownResult(call);
}

function converted(shell: TwinShell, conversion: string, given: string): string | null {
  const [, flag, width = '', kind] = /^%([-0]?)(\d{0,4})([sdbq%])$/.exec(conversion) ?? [];
  const isNumber = /^(?:0|[1-9]\d{0,15}|[\uE000-\uF7FF])?$/.test(given);
  if (kind === undefined || (kind === 'd' ? !isNumber : flag === '0')) return null;
  if (kind === 'q' && !/^[\w./:@\uE000-\uF7FF-]+$/.test(given)) return null;
  const value = kind === 'b' ? unescaped(shell, given) : kind === 'd' ? given || '0' : given;
  return flag === '-' ? value.padEnd(Number(width)) : value.padStart(Number(width), flag || ' ');
}
