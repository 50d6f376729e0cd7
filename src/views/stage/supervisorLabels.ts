/** Labels the nodes that a supervisor or a rollout is restarting, or is about to restart. */
import { formatCountdown } from '../../charts/time/formatTime.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import { FrameHeader, NodeField, ProcessState, ReplLink } from '../../protocol/Frame.ts';
import type { ContainerView } from '../../protocol/supervisor/SupervisorView.ts';
import { field, type Label, type Scene } from './Scene.ts';
import type { Labels } from './watchLabels.ts';

/** @param others the labels about failovers, which take priority over those of running nodes */
export function withSupervisorLabels(scene: Scene, others: Labels): Labels {
  const { supervisor } = scene.summary;
  if (supervisor === undefined || scene.seenBy >= 0) return others;
  const labels = new Map(others);
  for (const container of supervisor.containers) {
    const { node, phase } = container;
    const isAlarming = others.get(node)?.some((one) => one.isUrgent || !one.tone.startsWith('ink'));
    const label =
      phase !== 'running'
        ? restartLabel(scene, container)
        : isAlarming
          ? null
          : rolloutLabel(scene, container);
    if (label === null) continue;
    const role: Label = { text: scene.words.sentinel, tone: 'ink' };
    labels.set(
      node,
      isSentinel(scene.summary.nodes[node]) && scene.layout.labelLines === 2
        ? [role, label]
        : [label],
    );
  }
  return labels;
}

function restartLabel(scene: Scene, { phase, startAtUs, lastExit }: ContainerView): Label | null {
  const { translate } = scene.words;
  if (phase === 'terminating') return { text: translate('stage.stopping'), tone: 'suspect' };
  if (lastExit?.isFinal === true) return { text: translate('stage.gaveUp'), tone: 'failed' };
  if (phase !== 'waiting') return null;
  const time = formatCountdown(startAtUs - (scene.frame.header[FrameHeader.nowUs] ?? 0));
  return { text: translate('stage.restartsIn', { time }), short: `↻ ${time}`, tone: 'failed' };
}

function rolloutLabel(scene: Scene, { node, isReady }: ContainerView): Label | null {
  const { translate } = scene.words;
  const rollout = scene.summary.supervisor?.rollouts.at(-1);
  const isBusy =
    field(scene, node, NodeField.state) !== ProcessState.up ||
    field(scene, node, NodeField.replLink) === ReplLink.sync;
  if (rollout === undefined || rollout.endedAtUs >= 0 || isBusy) return null;
  if (!isReady) return { text: translate('stage.notReady'), tone: 'suspect' };
  if (!rollout.steps.find(({ beganAtUs }) => beganAtUs < 0)?.nodes.includes(node)) return null;
  const short = translate('stage.nextShort');
  return { text: translate('stage.nextToRestart'), short, tone: 'suspect', isStrong: true };
}
