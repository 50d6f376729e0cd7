/** `openssl rand`, `base64` and `fold`, with which tutorials generate and encode passwords. */
import { fromBase64, toBase64 } from '../../../model/base/base64.ts';
import { nextHex, randomStream } from '../../../model/base/random.ts';
import { toBytes, toText } from '../../../model/base/utf8.ts';
import { Failure, Unsupported } from '../../shell/Failure.ts';
import { optionOf } from '../../shell/options.ts';
import { resolvePath } from '../../shell/paths.ts';
import { filterLines, readWhole } from '../../shell/programs/input.ts';
import { command, parseCount, type Program } from '../../shell/programs/Program.ts';
import { writeText } from '../../shell/system/files.ts';
import { print } from '../../shell/system/ProcessContext.ts';
import { joinLines } from '../../shell/text/lines.ts';
import { worldOf } from '../TerminalsState.ts';
import { withAnyOptions } from './skipping.ts';

const BASE64_GROUP = /^[\w+/]{2}(?:[\w+/]{2}|[\w+/]=|==)$/;
const RANDOM_BYTES_MAX = 1_048_576;

function chunksOf(text: string, length: number): readonly string[] {
  return Array.from({ length: Math.ceil(text.length / length) }, (_, at) =>
    text.slice(at * length, (at + 1) * length),
  );
}

/** @param width the length of a line, or 0 for one line without a line feed */
function encodeBase64(bytes: string, width: number): string {
  const text = toBase64(bytes);
  return width === 0 ? text : joinLines(chunksOf(text, width));
}

function formatRandom(hex: string, format: string | undefined): string {
  if (format === 'hex') return `${hex}\n`;
  const bytes = hex.replaceAll(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
  return format === 'base64' ? encodeBase64(bytes, 64) : toText(bytes);
}

const opensslRand = withAnyOptions((context, { args, directory, steps }) => {
  const [subcommand = 'help', ...rest] = args.map((arg) => arg.replace(/^--(?=\w+$)/, '-'));
  if (subcommand !== 'rand') throw new Unsupported(subcommand);
  const [, path] = rest.includes('-out') ? rest.splice(rest.indexOf('-out'), 2) : [];
  const format = rest.findLast((arg) => /^-(?:hex|base64)$/.test(arg))?.slice(1);
  const operands = rest.filter((arg) => !/^-(?:hex|base64)$/.test(arg));
  const unknown = operands.find((arg) => arg.startsWith('-'));
  if (unknown !== undefined) throw new Unsupported(unknown);
  if (!/^[1-9]\d*$/.test(operands.join(' '))) return context.fail('rand: Use -help for summary.');
  const count = Number(operands[0]);
  if (count > RANDOM_BYTES_MAX) throw new Unsupported('more than 1 MiB');
  steps.spend(count / 4);
  const { random } = worldOf(context);
  const text = formatRandom(nextHex(random, randomStream(random, 'openssl'), 2 * count), format);
  context.hint({ code: 'simulatedRandom' });
  if (path === undefined) context.write(1, text);
  const error =
    path === undefined ? null : writeText(context.files, resolvePath(directory, path), text);
  return error === null ? 0 : context.fail(`Can't open "${path}" for writing, ${error}`);
});

const base64 = command('d|decode w|wrap=', function* (call, options) {
  const [name = '-', extra] = options.operands;
  if (extra !== undefined) throw new Failure(`extra operand '${extra}'`);
  const width = parseCount(optionOf(options, 'w') ?? '76', 'wrap size');
  const text = yield* readWhole(call, name);
  if (text === null) return 1;
  call.steps.spend(text.length / 8);
  if (!options.given.has('d')) return yield* print(encodeBase64(toBytes(text), width));
  const groups = chunksOf(text.replaceAll('\n', ''), 4);
  const invalid = groups.findIndex((group) => !BASE64_GROUP.test(group) || group.includes('_'));
  const valid = invalid < 0 ? groups : groups.slice(0, invalid);
  yield* print(toText(valid.map(fromBase64).join('')));
  if (invalid >= 0) throw new Failure('invalid input');
  return 0;
});

const openssl: Program = (call) => {
  const [subcommand, ...options] = call.args;
  if (subcommand !== 'base64') return opensslRand(call);
  const unknown = options.find((one) => !/^-[Ade]$/.test(one));
  if (unknown !== undefined) throw new Unsupported(unknown);
  const args = options.includes('-d') ? ['-d'] : ['-w', options.includes('-A') ? '0' : '64'];
  return base64({ ...call, args });
};

/** Every character counts as one column. */
const fold = command('w|width=', function* (call, options) {
  const width = Math.max(1, parseCount(optionOf(options, 'w') ?? '80', 'number of columns'));
  const wrap = (line: string): string =>
    line.replace(/^.+/, (text) => chunksOf(text, width).join('\n'));
  return Number(!(yield* filterLines(call, options.operands, wrap)));
});

export const PASSWORD_PROGRAMS: Readonly<Record<string, Program>> = { base64, fold, openssl };
