/** Reads the flags of a command line and checks their values. */
import { parseArgs } from 'node:util';

export interface OptionSpec {
  readonly kind: 'number' | 'text' | 'flag';
  readonly min?: number;
  readonly max?: number;
  readonly values?: readonly string[];
}

export type Options = Readonly<Record<string, string | number | boolean>>;

type Specs = Readonly<Record<string, OptionSpec>>;

interface CommandLine {
  readonly options: Options;
  readonly positionals: readonly string[];
}

/** Like `readCommandLine`, for a program that takes only flags. */
export function readOptions(args: readonly string[], specs: Specs): Options {
  return readCommandLine(args, specs, 0).options;
}

/**
 * Parses a command line. For `--help`, lists the flags and exits. For an invalid argument, exits
 * with code 2.
 */
export function readCommandLine(
  args: readonly string[],
  specs: Specs,
  positionalsMax: number,
): CommandLine {
  if (args.includes('--help') || args.includes('-h')) {
    for (const [name, spec] of Object.entries(specs))
      console.log(`  --${name} ${describeValue(spec)}`.trimEnd());
    process.exit(0);
  }
  try {
    return parseCommandLine(args, specs, positionalsMax);
  } catch (problem) {
    console.error((problem as Error).message);
    process.exit(2);
  }
}

function describeValue({ kind, values, min = 0, max = 1e9 }: OptionSpec): string {
  if (kind === 'flag') return '';
  return kind === 'number' ? `${min}..${max}` : (values?.join('|') ?? 'TEXT');
}

/** @throws an Error whose message says what is allowed */
function parseCommandLine(
  args: readonly string[],
  specs: Specs,
  positionalsMax: number,
): CommandLine {
  const types = Object.entries(specs).map(
    ([name, { kind }]) => [name, { type: kind === 'flag' ? 'boolean' : 'string' }] as const,
  );
  const { tokens, positionals } = parseArgs({
    args: [...args],
    options: Object.fromEntries(types),
    strict: false,
    tokens: true,
  });
  const unknown = (arg: string): Error =>
    new Error(
      `unknown option ${arg}; valid options: ${types.map(([name]) => `--${name}`).join(' ')}`,
    );
  const options: Record<string, string | number | boolean> = {};
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const spec = Object.hasOwn(specs, token.name) ? specs[token.name] : undefined;
    if (spec === undefined) throw unknown(token.rawName);
    options[token.name] = readValue(token.name, spec, token.value);
  }
  const extra = positionals[positionalsMax];
  if (extra !== undefined) throw unknown(extra);
  return { options, positionals };
}

function readValue(
  name: string,
  spec: OptionSpec,
  text: string | undefined,
): string | number | true {
  if (spec.kind === 'flag') {
    if (text !== undefined) throw new Error(`--${name} takes no value`);
    return true;
  }
  if (text === undefined) throw new Error(`--${name} needs a value`);
  if (spec.values !== undefined && !spec.values.includes(text)) {
    throw new Error(`--${name} must be one of ${spec.values.join(', ')}, not '${text}'`);
  }
  if (spec.kind === 'text') return text;
  const value = Number(text);
  const { min = 0, max = 1e9 } = spec;
  if (!Number.isFinite(value) || value < min || value > max) {
    throw new Error(`--${name} must be a number from ${min} to ${max}, not '${text}'`);
  }
  return value;
}
