/**
 * The nodes.conf of one node in a formed cluster. The masters come first in `nodes`, followed by a
 * replica of each master in the same order, and so on.
 *
 * @param {readonly { id: string, ip: string, port: number }[]} nodes
 * @param {number} masters
 * @param {number} self
 */
export function formedNodesConf(nodes, masters, self) {
  const lines = nodes.map(({ id, ip, port }, node) => {
    const shard = node % masters;
    const [first, next = 0] = [shard, shard + 1].map((at) => Math.round((at * 16_384) / masters));
    const role = node < masters ? 'master -' : `slave ${nodes[shard]?.id}`;
    const slots = node < masters ? ` ${first}-${next - 1}` : '';
    const flags = `${node === self ? 'myself,' : ''}${role}`;
    return `${id} ${ip}:${port}@${port + 10_000} ${flags} 0 0 ${shard + 1} connected${slots}\n`;
  });
  return `${lines.join('')}vars currentEpoch ${masters} lastVoteEpoch 0\n`;
}
