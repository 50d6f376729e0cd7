import { useEffect, useState } from 'react';
import { askHost } from '../../../store/link/link.ts';
import { readDepth, type Durability } from './depths.ts';

const PERIOD_MS = 100;
const NO_NODES: readonly Durability[] = [];

/**
 * Polls the durability of the node's master and its replicas ten times a second while the panel is
 * visible.
 */
export function useDepths(node: number | null): readonly Durability[] {
  const [seen, setSeen] = useState({ node, depths: NO_NODES });
  useEffect(() => {
    if (node === null) return;
    let isStale = false;
    let previous = '';
    const look = async () => {
      const answer = await askHost('inspect.node', { node, topic: 'disk' });
      if (isStale || !answer.ok) return;
      const text = JSON.stringify(answer.value.rows);
      if (text === previous) return;
      previous = text;
      setSeen({ node, depths: answer.value.rows.map(readDepth) });
    };
    void look();
    const timer = setInterval(() => void look(), PERIOD_MS);
    return () => {
      isStale = true;
      clearInterval(timer);
    };
  }, [node]);
  // Never return data for the previously selected node, because the buttons act on the nodes shown.
  return node === seen.node ? seen.depths : NO_NODES;
}
