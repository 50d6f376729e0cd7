/** The common programs of a container that print text or change files. */
import { BUILTINS, succeeding } from './builtins.ts';
import { OPERATORS } from './calculate.ts';
import { sequence } from './expand.ts';
import { FILTERS } from './filters.ts';
import { baseName, folderOf } from './paths.ts';
import { unknownResult } from './runCommand.ts';
import { sed } from './sed.ts';
import type { Call, Program, Status } from './Shell.ts';
import { hasUnknown, TEXT_MAX } from './Unknowns.ts';

/** These programs succeed, and their effects do not matter for a server's configuration. */
const HARMLESS =
  /^(?::|true|sleep|mkdir|chmod|chown|chgrp|umask|ulimit|sysctl|trap|wait|sync|dos2unix|shopt)$/;
const READING = /^(?:ls|stat|wc|diff|cmp|md5sum|sha\d+sum|sort|find|date)$/;
const ADDRESS_SUFFIX = '.ip.invalid';

/** Stands for the IP address of a host, in a form that still shows which host it is. */
export function ipOfHost(host: string): string {
  return /^[\d.]+$/.test(host) || host.endsWith(ADDRESS_SUFFIX) ? host : host + ADDRESS_SUFFIX;
}

/** Reverses `ipOfHost`, and returns any other text unchanged. */
export function hostOfIp(text: string): string {
  return text.endsWith(ADDRESS_SUFFIX) ? text.slice(0, -ADDRESS_SUFFIX.length) : text;
}

function operandsOf({ args }: Call): readonly string[] {
  return args.filter((arg) => !/^-./.test(arg));
}

function print({ shell, write }: Call, text: string): Status {
  if (text.includes(' ')) shell.machine.origins.note(text, shell.at);
  write(text);
  return 0;
}

/** Returns a program that prints one line, or an unknown output if `lineOf` returns null. */
function printing(lineOf: (operands: readonly string[], call: Call) => string | null): Program {
  return (call) => {
    const line = call.args.some(hasUnknown) ? null : lineOf(operandsOf(call), call);
    return line === null ? unknownResult(call) : print(call, `${line}\n`);
  };
}

function unescaped(text: string): string {
  return text.replaceAll(/\\([nt\\"])/g, (_, code: string) => ({ n: '\n', t: '\t' })[code] ?? code);
}

/** Like dash's echo, this one expands `\n` without `-e`, which scripts for Debian images rely on. */
function echo(call: Call): Status {
  const options = /^-[en]+$/.exec(call.args[0] ?? '')?.[0] ?? '';
  const text = call.args.slice(options === '' ? 0 : 1).join(' ');
  const expanded = options.includes('e') ? unescaped(text) : text.replaceAll(String.raw`\n`, '\n');
  return print(call, options.includes('n') ? expanded : `${expanded}\n`);
}

function printf(call: Call): Status {
  const [format = '', ...values] = call.args.slice(Number(call.args[0] === '--'));
  let text = '';
  for (let left = Infinity; values.length < left && (left === Infinity || values.length > 0);) {
    left = values.length;
    text += unescaped(format).replaceAll(
      /%([-0]?)(\d*)[\d.]*([sdbq%])/g,
      (_, flag: string, width: string, kind: string) => {
        const given = kind === '%' ? kind : (values.shift() ?? '');
        const [value, length] = [
          kind === 'b' ? unescaped(given) : given,
          Math.min(+width, TEXT_MAX),
        ];
        return flag === '-' ? value.padEnd(length) : value.padStart(length, flag || ' ');
      },
    );
  }
  return print(call, text);
}

function cat(call: Call): Status {
  const { shell, input, write } = call;
  const paths = operandsOf(call).map((path) => shell.pathOf(path));
  const read = (path: string): string =>
    /^\/(?:etc|proc\/sys\/kernel)\/hostname$/.test(path)
      ? `${shell.get('HOSTNAME')}\n`
      : shell.machine.files.read(path);
  write(paths.length === 0 ? input.text : paths.map(read).join(''));
  return 0;
}

function copy(call: Call): Status {
  const { shell, name } = call;
  const { files } = shell.machine;
  const operands = operandsOf(call).filter((operand) => !/^\d+$/.test(operand));
  const last = operands.at(-1) ?? '';
  const target = shell.pathOf(last);
  const sources = operands.slice(0, -1).map((path) => shell.pathOf(path));
  const all = sources.flatMap((path) => (files.isFolder(path) ? files.list(path) : [path]));
  const isToFolder =
    all.length > 1 ||
    /[/.]$/.test(last) ||
    files.isFolder(target) ||
    (!baseName(target).includes('.') && all.every((path) => baseName(path).includes('.')));
  const isKept = call.args.some((arg) => /^-[a-z]*n/.test(arg));
  const copied = all.map((path) => {
    const to = isToFolder ? `${target}/${baseName(path)}` : target;
    const isCopied = (isKept && files.find(to) !== null) || files.write(to, files.read(path));
    if (name === 'mv') files.write(path, null);
    return isCopied;
  });
  return Number(copied.includes(false));
}

function tee(call: Call): Status {
  const { shell, args, input, write } = call;
  const { files } = shell.machine;
  for (const path of operandsOf(call).map((one) => shell.pathOf(one)))
    files.write(path, (args.includes('-a') ? (files.find(path) ?? '') : '') + input.text);
  write(input.text);
  return 0;
}

function envsubst({ shell, args: [only], input, write }: Call): Status {
  const { origins } = shell.machine;
  const lines = input.text.split('\n').map((line) => {
    const changed = line.replaceAll(
      /\$(?:\{(\w+)\}|(\w+))/g,
      (whole, braced?: string, bare?: string) => {
        const name = braced ?? bare ?? '';
        if (only !== undefined && !only.includes(name)) return whole;
        return shell.exported.has(name) ? (shell.get(name) ?? '') : '';
      },
    );
    if (changed !== line) origins.note(changed, origins.placeOf(line));
    return changed;
  });
  write(lines.join('\n'));
  return 0;
}

function onEachFile(change: (text: string | null) => string | null): Program {
  return succeeding((call) => {
    const { files } = call.shell.machine;
    for (const path of operandsOf(call).map((one) => call.shell.pathOf(one)))
      files.write(path, change(files.find(path)));
  });
}

const PROGRAMS: ReadonlyMap<string, Program> = new Map(
  Object.entries({
    ...BUILTINS,
    ...FILTERS,
    echo,
    printf,
    cat,
    sed,
    tee,
    envsubst,
    cp: copy,
    mv: copy,
    ln: copy,
    rm: onEachFile(() => null),
    touch: onEachFile((text) => text ?? ''),
    basename: printing(([path = '', suffix]) => (suffix === undefined ? baseName(path) : null)),
    dirname: printing(([path = '']) => folderOf(path) || '.'),
    pwd: printing((_, { shell }) => shell.folder),
    seq: printing(([from, to, more]) =>
      more === undefined
        ? sequence(to === undefined ? 1 : Number(from), Number(to ?? from)).join('\n')
        : null,
    ),
    expr: printing((_, { args: [a, operator = '', b, more] }) =>
      more === undefined && operator in OPERATORS
        ? String(Number(OPERATORS[operator]?.(Number(a), Number(b))))
        : null,
    ),
    hostname: printing((_, { shell, args }) => {
      const name = shell.get('HOSTNAME') ?? '';
      if (/^(?:-f|--fqdn)$/.test(args[0] ?? '')) return `${name}.service.default.svc.cluster.local`;
      return /^-i$/i.test(args[0] ?? '') ? ipOfHost(name) : name;
    }),
    getent: printing(([, host = '']) => `${ipOfHost(host)} ${host}`),
    dig: printing((operands) =>
      operands.includes('+short')
        ? ipOfHost(operands.find((one) => !one.startsWith('+')) ?? '')
        : null,
    ),
  }),
);

/** Finds a program by its name or its path. */
export function commonProgram(path: string): Program | undefined {
  const name = baseName(path);
  if (HARMLESS.test(name)) return () => 0;
  return READING.test(name) ? unknownResult : PROGRAMS.get(name);
}
