/**
 * Formats the page's status headline, filling in node names. A diagnosed cause is shown by its ID,
 * because the texts for causes are stored elsewhere.
 */
import { english } from '../../src/sentences/headline/english.ts';
import type { Scene } from './Scene.ts';

export function formatHeadline(scene: Scene): string {
  const { code, failover, node, cause, areAllMastersRejecting, isPartlyUnserved } = scene.headline;
  const texts: Readonly<Record<string, string>> = english;
  const text = texts[code ?? ''] ?? texts[`${code}_one`] ?? '';
  const wait = failover?.waitingFor;
  const values: Readonly<Record<string, string>> = {
    master: scene.nameOf(failover?.master ?? cause?.master ?? node),
    winner: scene.nameOf(node >= 0 ? node : (failover?.winner ?? -1)),
    candidate: scene.nameOf(wait?.candidate ?? -1),
    node: scene.nameOf(cause?.nodes[0] ?? node),
    reason: cause?.id ?? wait?.block ?? '',
  };
  const sentence = text.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => values[name] ?? '…');
  if (areAllMastersRejecting) return sentence + english.meanwhile;
  return isPartlyUnserved ? sentence + english.meanwhileUnserved : sentence;
}
