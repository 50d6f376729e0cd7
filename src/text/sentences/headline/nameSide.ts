import { formatList, type T } from '../../i18n/translate.ts';

/**
 * Names one side of a link fault. A side with neither nodes nor instances stands for all clients.
 *
 * @param nodes the side's nodes as text, or empty if it has none
 */
export function nameSide(nodes: string, instances: readonly number[] | undefined, t: T): string {
  if (instances === undefined || instances.length === 0) return nodes || t('headline.theClients');
  const clients = nameClients(instances, t);
  return nodes === '' ? clients : t('headline.nodesWithClients', { nodes, clients });
}

/** Names instances of the clients as their cards do, as in `client 2`. */
export function nameClients(instances: readonly number[], t: T): string {
  const numbers = instances.map((instance) => String(instance + 1));
  return t('headline.clientInstances', { count: numbers.length, numbers: formatList(t, numbers) });
}
