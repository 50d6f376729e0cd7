/** Finds the nodes that a program's output names by address or by node ID. */
import { createContext, useMemo } from 'react';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import { useRun } from '../../../store/session/context.ts';

/** Maps `ip:port` and node IDs to nodes. */
export type Addresses = ReadonlyMap<string, number>;

export interface TextPart {
  readonly text: string;
  readonly node: number | undefined;
}

/** A node ID, or an address as CLUSTER NODES, Sentinel's log, INFO and ps write it. */
const MENTION =
  /(\b[\da-f]{40}\b|(?:\b\d{1,3}(?:\.\d{1,3}){3}|\*|\blocalhost)(?::| |,port=)\d{1,5}\b)/;

export const NodeAddresses = createContext<Addresses>(new Map());

export function useNodeAddresses(): Addresses {
  const nodes = useRun(({ summary }) => summary?.nodes);
  const machines = useRun(({ summary }) => summary?.lab?.machines);
  return useMemo(() => {
    const addresses = new Map<string, number>();
    for (const node of nodes ?? [])
      if (!isRemoved(node))
        addresses.set(node.id, node.index).set(`${node.ip}:${node.port}`, node.index);
    for (const machine of machines ?? [])
      for (const { index, port } of machine.nodes.flatMap((node) => nodes?.[node] ?? [])) {
        const { container } = machine;
        // A stopped container's address may belong to another container now.
        if (container?.status === 'running')
          for (const ip of machine.addresses) addresses.set(`${ip}:${port}`, index);
        if (container && !container.networks.includes('host')) continue;
        // The output does not say on which machine a loopback address was used.
        if (nodes?.some((other) => other.port === port && other.index !== index)) continue;
        for (const ip of ['127.0.0.1', ...machine.addresses]) addresses.set(`${ip}:${port}`, index);
      }
    return addresses;
  }, [nodes, machines]);
}

export function splitAtMentions(text: string, addresses: Addresses): readonly TextPart[] {
  return text.split(MENTION).map((part, at) => ({
    text: part,
    node: at % 2 === 0 ? undefined : addresses.get(toAddress(part)),
  }));
}

function toAddress(mention: string): string {
  return mention.replace(/ |,port=/, ':').replace(/^(?:\*|localhost|0\.0\.0\.0)/, '127.0.0.1');
}
