import { NodeMark, type ClusterStatus } from '../../charts/crowd/ClusterStatus.ts';
import type { T } from '../../i18n/useT.ts';

/**
 * Describes what is abnormal about a node beyond its role and state, or returns an empty string.
 */
export function describeMark(t: T, { marks, cutOff }: ClusterStatus, node: number): string {
  const words = [
    cutOff[node] === 1 && t('crowd.cutOff'),
    marks[node] === NodeMark.stuck && t('crowd.look_stuck'),
    marks[node] === NodeMark.waits && t('crowd.waits'),
    marks[node] === NodeMark.replaced && t('crowd.look_replaced'),
    marks[node] === NodeMark.candidate && t('crowd.stands'),
  ];
  return words.filter(Boolean).join(', ');
}
