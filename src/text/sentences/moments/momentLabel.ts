/** Gives a moment a short name, such as "B is marked FAIL". */
import { shorten } from '../../../model/base/shorten.ts';
import { redact } from '../../../model/formats/redact.ts';
import { hideSpans } from '../../../model/formats/secrets/secretSpans.ts';
import type { Moment, MomentPart } from '../../../model/protocol/moments/Moment.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { formatList, translateOptional, type T } from '../../i18n/translate.ts';

const LINE_CHARS_MAX = 48;
const NAMES_MAX = 3;

/** The strings are in `momentLabel/english.ts`. */
export function momentLabel(moment: Moment, t: T): string {
  const { kind, subject: node, nodes, inputs, detail, count } = moment;
  if (kind === 'command' && endsWithCommand(moment)) return commandLabel(moment, t);
  if (inputs !== undefined) {
    const parts = partsOf(moment);
    const main = parts.filter((part) => part.kind === kind);
    return (main.length > 0 ? main : parts)
      .map((part) => partLabel(part, t))
      .reduce((first, next) => t('momentLabel.both', { first, next }));
  }
  if (moment.instance !== undefined)
    return t('momentLabel.recovery_client', { node, number: moment.instance + 1 });
  const params = { node, other: nodes[1], count };
  if (kind === 'promotion' && nodes.length < 2) return t('momentLabel.promotion_alone', params);
  if (kind === 'loss' && node === '') return t('momentLabel.lossAnywhere', params);
  const detailed = detail && translateOptional(t, `momentLabel.${kind}_${detail}`, params);
  return detailed || t(`momentLabel.${kind}`, params);
}

/** Only the command with which an action ends has its line and its reply in the moment. */
export function endsWithCommand({ inputs, parts }: Moment): boolean {
  return (
    parts === undefined || /^(?:console\.command|terminal\.type)$/.test(inputs?.at(-1)?.type ?? '')
  );
}

/** Returns the first line of a typed command without its passwords. */
function typedLineOf({ line, inputs }: Moment): string {
  const input = inputs?.at(-1);
  const typed = line ?? (input?.type === 'terminal.type' ? input.text : '');
  const [first = '', ...more] = redact(hideSpans(typed.trim())).split('\n');
  return shorten(more.length > 0 ? `${first} …` : first, LINE_CHARS_MAX);
}

function commandLabel(moment: Moment, t: T): string {
  const params = { node: moment.subject, line: typedLineOf(moment) };
  return t(moment.subject === '' ? 'momentLabel.typed' : 'momentLabel.command', params);
}

/** Returns the parts of an action that need their own words. A new node stands for its operation. */
export function partsOf(moment: Moment): readonly MomentPart[] {
  const { parts = [moment] } = moment;
  const typeOf = ({ inputs }: MomentPart): string | undefined => inputs?.[0]?.type;
  const addsNodes = parts.some((part) => typeOf(part) === 'process.add');
  return addsNodes ? parts.filter((part) => typeOf(part) !== 'operation.start') : parts;
}

/** Names no value of an input, because a setting's value may be a password. */
export function partLabel({ nodes, inputs = [] }: MomentPart, t: T): string {
  const node =
    nodes.length > NAMES_MAX
      ? t('momentLabel.nodes', { count: nodes.length })
      : formatList(t, nodes);
  const input = inputs[0] as WorldInput;
  const distinct = (values: readonly string[]): string => formatList(t, [...new Set(values)]);
  const settings = inputs.flatMap((one) => (one.type === 'setting.set' ? one.name : []));
  const name = actionNameOf(input);
  const label = translateOptional(t, `momentLabel.${name}`, {
    node,
    count: settings.length > 0 ? new Set(settings).size : nodes.length,
    name: distinct(settings),
    number: distinct(
      inputs.flatMap((one) => ('instance' in one ? `${(one.instance ?? 0) + 1}` : [])),
    ),
  });
  return label || name;
}

function actionNameOf(input: WorldInput): string {
  if (input.type === 'operation.start') return `operation.${input.operation.kind}`;
  if (input.type === 'process.crash' && input.process < 0) return 'process.crashOfClients';
  if (input.type === 'rollout.start' && input.server !== undefined) return 'rollout.upgrade';
  return input.type === 'machine.power' ? `machine.${input.action}` : input.type;
}
