/** Says what a fault, a change or a heal did. An action with several parts has a sentence for each. */
import { isRemoved } from '../../../model/protocol/deployment.ts';
import type { Moment, MomentPart } from '../../../model/protocol/moments/Moment.ts';
import { drops } from '../../../model/protocol/network/Reachability.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { formatList, translateOptional, type T } from '../../i18n/translate.ts';
import { nameSide } from '../headline/nameSide.ts';
import { momentLabel, partLabel, partsOf } from './momentLabel.ts';

const NAMES_MAX = 6;
/** An action with more cuts than this is described by the nodes that it cuts off. */
const CUTS_MAX = 2;

type Facts = Pick<RunSummary, 'nodes' | 'reachability'>;
type Cut = Extract<WorldInput, { readonly type: 'link.cut' }>;

export function describeAction(moment: Moment, facts: Facts, t: T): readonly string[] {
  if (moment.inputs === undefined)
    return [t('momentCaption.sentence', { text: momentLabel(moment, t) })];
  const parts = partsOf(moment);
  const explanation = translateOptional(t, `momentCaption.${moment.inputs[0]?.type}`);
  return [
    ...parts.flatMap((part) => describePart(part, moment, facts, t)),
    moment.parts === undefined ? explanation : '',
  ];
}

/** Describes the parts of a command's action that are not commands. */
export function describeOtherParts(moment: Moment, facts: Facts, t: T): readonly string[] {
  return partsOf(moment)
    .filter(({ kind }) => kind !== 'command')
    .flatMap((part) => describePart(part, moment, facts, t));
}

function describePart(part: MomentPart, whole: Moment, facts: Facts, t: T): readonly string[] {
  const [input] = part.inputs ?? [];
  const cuts = cutsIn(part);
  const isPresent = (node: NodeIndex): boolean => !isRemoved(facts.nodes[node]);
  const present = cuts.map((cut) => ({
    ...cut,
    from: cut.from.filter(isPresent),
    to: cut.to.filter(isPresent),
  }));
  const hasSides = ({ from, to }: Cut): boolean => from.length > 0 && to.length > 0;
  if (cuts.length > 0 && cuts.length <= CUTS_MAX && present.every(hasSides))
    return present.flatMap((cut) => describeCut(cut, facts, t));
  if (input?.type === 'workload.set' && cutsIn(whole).some((cut) => cut.fromInstances))
    return [t('momentCaption.divided', { count: input.workload.instances ?? 1 })];
  return [t('momentCaption.sentence', { text: partLabel(part, t) })];
}

function cutsIn({ inputs = [] }: MomentPart): readonly Cut[] {
  return inputs.filter((input) => input.type === 'link.cut');
}

function describeCut(cut: Cut, { reachability, nodes }: Facts, t: T): readonly string[] {
  const nameNodes = (side: readonly NodeIndex[]): string =>
    side.length > NAMES_MAX
      ? t('momentCaption.nodes', { count: side.length })
      : formatList(
          t,
          side.map((node) => nodes[node]?.name ?? ''),
        );
  const from = nameSide(nameNodes(cut.from), cut.fromInstances, t);
  const to = nameSide(nameNodes(cut.to), cut.toInstances, t);
  const pairs = cut.from.flatMap((a) => cut.to.map((b) => [a, b] as const));
  if (!pairs.every(([a, b]) => drops(reachability, a, b, cut.plane ?? 'data'))) {
    const sharesMachine = pairs.some(([a, b]) => nodes[a]?.machine === nodes[b]?.machine);
    return [
      t('momentCaption.requestedCut', { from, to }),
      sharesMachine ? t('momentCaption.sameMachine') : '',
    ];
  }
  return [
    t(`momentCaption.${cut.ways === 'one' ? 'oneWay' : 'partition'}`, { from, to }),
    cut.plane === undefined ? '' : t(`momentCaption.plane_${cut.plane}`),
  ];
}
