/** The control port's commands for faults. They only describe themselves here; `parseFault` reads them all. */
import { FAULT_ROWS, FAULT_TYPES } from '../../protocol/faults/faults.table.ts';
import type { RespReply } from '../../engine/RespReader.ts';
import type { Awaitable } from '../../base/whenThere.ts';
import { NodeDirectory } from '../../formats/faults/NodeDirectory.ts';
import { parseFault } from '../../formats/faults/parseFault.ts';
import { reading } from '../../formats/InputError.ts';
import { applyFault } from './applyFault.ts';
import { textOf } from './bytes.ts';
import { Refusal, type ControlContext } from './ControlContext.ts';
import { faultError } from './faultError.ts';
import type { Order } from './Order.ts';

/** Enough to list every node of the largest cluster twice. */
const LINE_CHARS_MAX = 65_536;

type Usage = readonly [form: string, about: string];

/** The forms in the table of faults, and those that concern more than one of its rows. */
const USAGES: readonly Usage[] = [
  ...FAULT_TYPES.flatMap((type) =>
    FAULT_ROWS[type].forms.flatMap(({ control, about = '' }): Usage[] =>
      control === undefined ? [] : [[control, about]],
    ),
  ),
  ['SITE number OFF', 'every machine of that site (see --sites) loses power'],
  ['SITE number ON', 'they start again'],
  ['SITE number CUT', 'nothing passes between that site and the others'],
  ['HEAL [ALL|number]', 'undoes every cut, latency and forced error, or the fault of that number'],
  [
    'LATENCY ms [a b]',
    'one-way latency between all nodes, or added between a and b; 0 takes it back',
  ],
];

export const FAULT_COMMANDS: Readonly<Record<string, Order>> = Object.fromEntries(
  USAGES.map(([form]) => form.split(' ')[0] ?? '').map((name) => [name, commandNamed(name)]),
);

function commandNamed(name: string): Order {
  const usages = USAGES.filter(([form]) => form.startsWith(`${name} `));
  // All forms of a command begin with the same argument: `port FULL|FREE`.
  const syntax = usages
    .map(([form], at) =>
      form
        .split(' ')
        .slice(at === 0 ? 1 : 2)
        .join(' '),
    )
    .join('|');
  return {
    syntax,
    forms: usages.map(([form, about]) => `${form} - ${about}`),
    words: [0, Infinity],
    run: (context, args) => runFault(context, [name, ...args], `usage: ${name} ${syntax}`),
  };
}

/**
 * Applies a fault in any syntax that lessons and questions accept. Throws a `Refusal`.
 *
 * @param usage the error for text that is not a fault
 */
export function runFault(
  context: ControlContext,
  argv: readonly string[],
  usage: string,
): Awaitable<RespReply> {
  const directory = context.act((world) => new NodeDirectory(world.setup, world.nodes()));
  const line = lineOf(argv);
  if (line.length > LINE_CHARS_MAX) throw new Refusal(usage);
  const steps = reading(() => parseFault(line, directory));
  if (!steps.ok) throw new Refusal(faultError(steps.error, argv, directory) ?? usage);
  const [step, next] = steps.value;
  if (step === undefined) throw new Refusal(usage);
  if (step.inputs.some(({ type }) => type.startsWith('console.') || type === 'process.add'))
    throw new Refusal(
      'the control port injects faults only; send Redis commands to the port of a node, and start the bridge with --empty for more nodes',
    );
  if (next !== undefined)
    throw new Refusal(
      'the control port applies one fault at once; send each step as its own command, as in PAUSE 7000, ADVANCE 3000, RESUME 7000',
    );
  if (argv.some((arg) => /^--port(?:=|$)/i.test(arg)))
    throw new Refusal(
      '--port cannot be changed by a directive; RESTART port AT another one does it',
    );
  return applyFault(context, step);
}

/** The client has split the arguments already, so the values of directives are quoted again and stay as they are. */
function lineOf(argv: readonly string[]): string {
  const directivesAt = argv.findIndex((arg) => arg.startsWith('--'));
  return argv
    .map((arg, at) => {
      // An empty argument is usually an unset variable: `HEAL ""` must not heal everything.
      if (arg.trim() !== '' && (directivesAt < 0 || at < directivesAt)) return textOf(arg);
      return /^[\w./:-]+$/.test(arg) ? arg : `"${arg.replaceAll(/["\\]/g, '\\$&')}"`;
    })
    .join(' ');
}
