import { profileNamed } from '../../model/protocol/servers/profiles.ts';
import { commonServer } from './nodeServers.ts';
import { useRun } from './session/context.ts';

/**
 * Returns the node on which the simulated server starts an atomic slot migration, or null if that
 * server has no atomic migration. It is also null while the versions are mixed, because an atomic
 * migration between different servers fails.
 */
export function useAtomicStart(): 'source' | 'target' | null {
  const server = useRun(commonServer);
  if (server === null) return null;
  const { rules } = profileNamed(server);
  if (rules.sourceStartsMigration) return 'source';
  return rules.targetStartsMigration ? 'target' : null;
}
