/**
 * The node labels that show Sentinel activity. They replace the default labels of Sentinels, of
 * masters that are marked as down, and of replicas that are candidates for promotion.
 */
import { canReach } from '../../charts/stage/voteGauge.ts';
import { majorityGauge } from '../../charts/stage/sentinelWatch.ts';
import { formatInteger } from '../../charts/formatQuantity.ts';
import { NodeField, ProcessState } from '../../protocol/Frame.ts';
import { nameAt } from '../../protocol/deployment.ts';
import type { ReplicaView, SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import { sentinelCountdown } from '../../charts/stage/countdown.ts';
import { countdownLabel } from './countdowns.ts';
import { field, type Label, type Scene } from './Scene.ts';
import { goneIn, watchOf } from './watch.ts';
import { hidesCause } from '../../store/challenge/rules.ts';

export type Labels = ReadonlyMap<number, readonly Label[]>;

const NONE: Labels = new Map();

export function watchLabels(scene: Scene): Labels {
  const watch = watchOf(scene);
  if (watch === null) return NONE;
  const labels = new Map<number, readonly Label[]>();
  for (const view of watch.gaugeViews)
    if (field(scene, view.node, NodeField.state) === ProcessState.up)
      labels.set(view.node, [sentinelLabel(scene, view)]);
  for (const view of watch.sdownViews) {
    labels.set(view.master, verdict(scene, view));
    if (!view.isOdown || scene.layout.arrangement !== 'row') continue;
    const leader = watch.gaugeViews.find(
      ({ master, step }) => master === view.master && step !== 'none',
    );
    const { replicas, promoted } = leader ?? view;
    for (const replica of replicas)
      if ((promoted < 0 && !hidesCause()) || promoted === replica.node)
        labels.set(replica.node, [eligibilityLabel(scene, promoted, replica)]);
  }
  return labels;
}

function sentinelLabel(scene: Scene, view: SentinelView): Label {
  const { translate } = scene.words;
  const name = nameAt(scene.summary.nodes, view.master);
  if (view.tiltUntilUs >= 0)
    return { text: translate('sentinels.tilt'), short: 'TILT', tone: 'suspect' };
  if (view.step !== 'none') return failoverLabel(scene, view);
  if (view.isOdown)
    return {
      text: translate('sentinels.odown', { name }),
      short: `${name}: ODOWN`,
      tone: 'failed',
    };
  if (view.isSdown)
    return {
      text: translate('sentinels.sdown', { name }),
      short: `${name}: SDOWN`,
      tone: 'suspect',
    };
  const wait = sentinelCountdown(scene.frame, view);
  if (wait !== null) return countdownLabel(scene, wait);
  return { text: translate('sentinels.up', { name }), tone: 'ink-2' };
}

function failoverLabel(scene: Scene, view: SentinelView): Label {
  const { translate, votes } = scene.words;
  const name = nameAt(scene.summary.nodes, view.promoted);
  if (view.step === 'wait_start') {
    const [have, need] = [view.votes, view.votesNeeded];
    const canWin = canReach(majorityGauge(view, goneIn(scene)));
    const text = translate(canWin ? 'sentinels.wants' : 'sentinels.cannot', { have, need });
    return { text, short: votes(have, need), tone: 'vote', isStrong: true };
  }
  const text =
    view.step === 'select_slave'
      ? translate('sentinels.chooses')
      : translate(view.step === 'reconf_slaves' ? 'sentinels.turns' : 'sentinels.promotes', {
          name,
        });
  return { text, short: translate('sentinels.leads'), tone: 'vote', isStrong: true };
}

/**
 * Labels a master that Sentinels have marked as down. The mark may be a false positive, so if the
 * master is still running, the label says only that it is considered down.
 */
function verdict(scene: Scene, view: SentinelView): readonly Label[] {
  const { translate } = scene.words;
  const { master, isOdown, agreed, known } = view;
  const name = nameAt(scene.summary.nodes, master);
  const isGone = goneIn(scene)(master);
  const word = isGone
    ? isOdown
      ? 'sentinels.odown'
      : 'sentinels.sdown'
    : isOdown
      ? 'sentinels.heldOdown'
      : 'sentinels.heldSdown';
  const tone = isOdown ? 'failed' : 'suspect';
  const short = `${isOdown ? 'ODOWN' : 'SDOWN'} ${agreed} / ${known}`;
  const head: Label = { text: translate(word, { name }), short, tone, isStrong: true };
  if (scene.layout.arrangement !== 'row') return [head];
  return [head, { text: translate('sentinels.sayDown', { agreed, known }), tone: 'ink-2' }];
}

/** Labels a replica with whether it is eligible for promotion, and how it ranks. */
function eligibilityLabel(scene: Scene, promoted: number, replica: ReplicaView): Label {
  const { translate } = scene.words;
  if (replica.node === promoted)
    return { text: translate('sentinels.chosen'), tone: 'vote', isStrong: true };
  if (replica.ineligible !== null)
    return { text: translate(`sentinels.ineligible_${replica.ineligible}`), tone: 'suspect' };
  const offset = translate('sentinels.byte', { offset: formatInteger(replica.offset) });
  const priority = translate('sentinels.priority', { count: replica.priority });
  return { text: `${offset} · ${priority}`, short: offset, tone: 'ink-2' };
}
