import { NodeMark, type ClusterStatus } from '../../charts/large/ClusterStatus.ts';
import type { T } from '../../i18n/useT.ts';

/**
 * Describes what is abnormal about a node beyond its role and state, or returns an empty string.
 */
export function describeMark(t: T, { marks, cutOff }: ClusterStatus, node: number): string {
  const words = [
    cutOff[node] === 1 && t('large.cutOff'),
    marks[node] === NodeMark.stuck && t('large.look_stuck'),
    marks[node] === NodeMark.waits && t('large.waits'),
    marks[node] === NodeMark.replaced && t('large.look_replaced'),
    marks[node] === NodeMark.candidate && t('large.candidate'),
  ];
  return words.filter(Boolean).join(', ');
}
