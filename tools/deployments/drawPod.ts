/** Draws the keys that the charts pass on to their pods. */
import type { Draw, Values } from './Draw.ts';

export const TOPOLOGIES = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'] as const;

export function drawResources(draw: Draw): unknown {
  return draw.value(
    { limits: { memory: draw.one('256Mi', '2Gi', '1G') } },
    { requests: { memory: '64Mi' } },
    {},
  );
}

/** @param labels the labels of the chart's pods, from which the selectors are drawn */
export function drawPlacement(draw: Draw, labels: readonly Values[]): Values {
  const term = (): Values => ({
    topologyKey: draw.one(...TOPOLOGIES),
    labelSelector: { matchLabels: draw.one(...labels, { tier: 'web' }) },
  });
  const zones = { key: TOPOLOGIES[1], operator: 'In', values: draw.one(['a'], ['a', 'b']) };
  const required = 'requiredDuringSchedulingIgnoredDuringExecution';
  const preferred = 'preferredDuringSchedulingIgnoredDuringExecution';
  const whenUnsatisfiable = draw.one('DoNotSchedule', 'ScheduleAnyway');
  return {
    affinity: draw.maybe<Values>(
      { podAntiAffinity: { [required]: [term()] } },
      { podAntiAffinity: { [preferred]: [{ weight: 1, podAffinityTerm: term() }] } },
      { nodeAffinity: { [required]: { nodeSelectorTerms: [{ matchExpressions: [zones] }] } } },
      {},
    ),
    topologySpreadConstraints: draw.maybe([
      { maxSkew: draw.one(1, 2), whenUnsatisfiable, ...term() },
    ]),
    nodeSelector: draw.maybe<Values>({ pool: 'cache' }, { [draw.one(...TOPOLOGIES)]: 'a' }, {}),
  };
}
