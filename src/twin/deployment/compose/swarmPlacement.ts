/** Reads where Docker Swarm may run the tasks of a service. */
import type { Placement } from '../Workload.ts';
import { setKeys } from '../yaml/setKeys.ts';
import type { Tree } from '../yaml/Tree.ts';

/** Whether the file uses something that only Swarm supports. Plain Compose runs on one machine. */
export function isForSwarm(root: Tree, services: readonly Tree[]): boolean {
  const hasOverlay = root
    .get('networks')
    .children.some((one) => one.get('driver').peek === 'overlay');
  const keys = ['deploy.placement', 'deploy.update_config', 'deploy.endpoint_mode'];
  return (
    hasOverlay ||
    services.some((one) => one.has(...keys) || one.get('deploy.mode').peek === 'global')
  );
}

export function swarmPlacement(name: string, service: Tree): Placement {
  const placement = service.get('deploy.placement').ignore('preferences');
  const limit = placement.get('max_replicas_per_node');
  const max =
    service.get('deploy.mode').oneOf('global', 'replicated') === 'global' ? 1 : limit.count();
  const constraints = placement.get('constraints').items.flatMap((item) => {
    const [, label = '', operator, value = ''] =
      item.read((text) => /^\s*([\w.-]+)\s*([=!])=\s*(\S+)\s*$/.exec(text) ?? undefined) ?? [];
    // Excluding one machine still allows the tasks to share another.
    return operator === '='
      ? [[/^node\.(?:hostname|id)$/.test(label) ? 'hostname' : label, [value]] as const]
      : [];
  });
  return {
    key: limit,
    allowed: new Map(constraints),
    pinnedAt: placement.get('constraints').at,
    rules: max
      ? [
          {
            topology: 'machine',
            max: () => max,
            selects: (_, other) => other.labels.get('service') === name,
          },
        ]
      : [],
    hasZones: false,
    spread: () => (max === 1 ? null : setKeys([[limit, 1]])),
  };
}
